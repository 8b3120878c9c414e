package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.mirror.compare.BatchComparison;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.compare.PartitionComparison;
import io.odradek.tools.mirror.compare.RecordAlignment;
import io.odradek.tools.mirror.compare.RecordDigests;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;

/**
 * Reads and compares a source partition and its copy. The target is read before the source, so that every copied record
 * finds its original however fast both are written. Confined to one thread.
 */
final class PartitionPairReader implements AutoCloseable {
    private static final Duration BACKOFF = Duration.ofMillis(200);
    private static final long FIRST_MARGIN = 1_000;
    private static final long MARGIN_FACTOR = 16;
    private static final int MAX_ATTEMPTS = 3;

    private final ComparisonScope scope;
    private final Instant deadline;
    private final PartitionDigestReader sourceLog;
    private final PartitionDigestReader targetLog;
    private final BatchReader sourceBatches;
    private final BatchReader targetBatches;

    PartitionPairReader(MirrorCluster source, MirrorCluster target, ComparisonScope scope, Instant deadline) {
        this.scope = scope;
        this.deadline = deadline;
        this.sourceLog = new PartitionDigestReader(source, scope.isolation());
        this.targetLog = new PartitionDigestReader(target, scope.isolation());
        this.sourceBatches = new BatchReader(source);
        this.targetBatches = new BatchReader(target);
    }

    PartitionResult compare(PartitionPair pair) throws InterruptedException {
        long margin = scope.depth() == ComparisonScope.Depth.ENDS
                ? FIRST_MARGIN
                : Math.max(pair.source().end(), pair.target().end());
        int failures = 0;
        while (true) {
            try {
                Optional<PartitionResult> result = compare(pair, margin);
                if (result.isPresent()) {
                    return result.get();
                }
                margin *= MARGIN_FACTOR;
            } catch (CommandException e) {
                // Retention may delete records ahead of the reader.
                if (!(e.getCause() instanceof OffsetOutOfRangeException) || ++failures == MAX_ATTEMPTS) {
                    return PartitionResult.unreadable(pair, Launcher.errorMessage(e));
                }
            }
        }
    }

    /**
     * Compares from {@code margin} offsets before the slowest group; returns empty if that is too little for an
     * unambiguous alignment.
     */
    private Optional<PartitionResult> compare(PartitionPair pair, long margin) throws InterruptedException {
        long sourceStart = sourceLog.open(pair.source().partition());
        long targetStart = targetLog.open(pair.target().partition());
        long end = pair.source().end();
        long slowest = pair.source().committedOffsets().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .reduce(end, Math::min);
        long sourceFrom = Math.max(sourceStart, slowest - margin);
        long targetFrom = Math.max(targetStart, pair.target().end() - (end - sourceFrom) - margin);
        boolean whole = sourceFrom == sourceStart && targetFrom == targetStart;
        try (var digestPages = new SpillingPageAllocator(scope.workDir())) {
            var source = new RecordDigests(sourceFrom, digestPages);
            var target = new RecordDigests(targetFrom, digestPages);
            for (int round = 0; ; round++) {
                // Compaction may remove a record because of one appended while the log was read, so read at least
                // twice, even after the deadline.
                boolean last = round > 0 && Instant.now().isAfter(deadline);
                targetLog.readAvailable(pair.target().partition(), target);
                sourceLog.readAvailable(pair.source().partition(), source);
                try (var tables = new SpillingPageAllocator(scope.workDir())) {
                    var comparison = new PartitionComparison(
                            align(source, target, tables), pair.criteria(), System.currentTimeMillis(), tables);
                    if (!whole && !comparison.alignment().isAnchored()) {
                        return Optional.empty();
                    }
                    if (last
                            || (source.end() >= end
                                    && target.end() >= pair.target().end()
                                    && !lags(comparison))) {
                        return Optional.of(new PartitionResultBuilder(pair, source, target, comparison)
                                .build(scope, compareBatches(pair, source, target)));
                    }
                }
                if (Instant.now().isBefore(deadline)) {
                    Thread.sleep(BACKOFF);
                }
            }
        }
    }

    /** Covers the offsets that both sides have; the comparison of the records reports the others. */
    private List<MirrorFinding> compareBatches(PartitionPair pair, RecordDigests source, RecordDigests target) {
        if (scope.depth() != ComparisonScope.Depth.BATCHES) {
            return List.of();
        }
        long from = Math.max(source.start(), target.start());
        long to = Math.min(source.end(), target.end());
        return BatchComparison.findings(
                pair.source().partition().toString(),
                sourceBatches.read(pair.source().partition(), from, to),
                targetBatches.read(pair.target().partition(), from, to),
                pair.criteria().compacted());
    }

    private boolean lags(PartitionComparison comparison) {
        return !scope.allowed().contains(FindingKind.BEHIND)
                && comparison.countOf(FindingKind.BEHIND) + comparison.countOf(FindingKind.REORDERED) > 0;
    }

    /** Timestamps are compared unless the mirror cannot have preserved them. */
    private RecordAlignment align(RecordDigests source, RecordDigests target, SpillingPageAllocator tables) {
        var timed = new RecordAlignment(source, target, true, tables);
        boolean restamped = targetLog.sawLogAppendTime() || targetLog.sawNoTimestamp() || sourceLog.sawNoTimestamp();
        if (!restamped || scope.sameOffsets() || timed.pairs() == Math.min(source.size(), target.size())) {
            return timed;
        }
        var untimed = new RecordAlignment(source, target, false, tables);
        return untimed.pairs() > timed.pairs() ? untimed : timed;
    }

    @Override
    public void close() {
        sourceLog.close();
        targetLog.close();
        sourceBatches.close();
        targetBatches.close();
    }
}
