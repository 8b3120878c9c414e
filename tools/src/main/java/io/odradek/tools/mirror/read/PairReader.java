package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.mirror.compare.Alignment;
import io.odradek.tools.mirror.compare.Comparison;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.compare.Marks;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;

/**
 * Reads and compares pairs of partitions. The target is read first and the source after it, so that every copy finds its
 * original, however fast both are written. Confined to a thread.
 */
final class PairReader implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final long FIRST_MARGIN = 1_000;
    private static final long WIDENING = 16;
    private static final int TRIES = 3;

    private final Scope scope;
    private final Instant deadline;
    private final LogReader sourceLog;
    private final LogReader targetLog;

    PairReader(Side source, Side target, Scope scope, Instant deadline) {
        this.scope = scope;
        this.deadline = deadline;
        this.sourceLog = new LogReader(source, scope.isolation());
        this.targetLog = new LogReader(target, scope.isolation());
    }

    Compared compare(PartitionPair pair) throws InterruptedException {
        long margin = scope.depth() == Scope.Depth.ENDS
                ? FIRST_MARGIN
                : Math.max(pair.source().end(), pair.target().end());
        int failures = 0;
        while (true) {
            try {
                Optional<Compared> compared = compare(pair, margin);
                if (compared.isPresent()) {
                    return compared.get();
                }
                margin *= WIDENING;
            } catch (Failure e) {
                // Retention may overtake a reader.
                if (!(e.getCause() instanceof OffsetOutOfRangeException) || ++failures == TRIES) {
                    return Compared.unread(pair, Launcher.sentence(e));
                }
            }
        }
    }

    /** From {@code margin} offsets before the slowest group; empty if that is too little to be sure. */
    private Optional<Compared> compare(PartitionPair pair, long margin) throws InterruptedException {
        long sourceStart = sourceLog.open(pair.source().partition());
        long targetStart = targetLog.open(pair.target().partition());
        long end = pair.source().end();
        long slowest = pair.source().positions().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .reduce(end, Math::min);
        long sourceFrom = Math.max(sourceStart, slowest - margin);
        long targetFrom = Math.max(targetStart, pair.target().end() - (end - sourceFrom) - margin);
        boolean whole = sourceFrom == sourceStart && targetFrom == targetStart;
        try (var kept = new Scratch(scope.workDir())) {
            var source = new Marks(sourceFrom, kept);
            var target = new Marks(targetFrom, kept);
            for (int round = 0; ; round++) {
                // Compaction may remove a record for one that came while the log was read: look twice, however late it
                // is.
                boolean last = round > 0 && Instant.now().isAfter(deadline);
                targetLog.readOn(pair.target().partition(), target);
                sourceLog.readOn(pair.source().partition(), source);
                try (var tables = new Scratch(scope.workDir())) {
                    var comparison = new Comparison(
                            align(source, target, tables), pair.terms(), System.currentTimeMillis(), tables);
                    if (!whole && !comparison.alignment().isAnchored()) {
                        return Optional.empty();
                    }
                    if (last
                            || (source.end() >= end
                                    && target.end() >= pair.target().end()
                                    && !lags(comparison))) {
                        return Optional.of(new Verdict(pair, source, target, comparison).compared(scope));
                    }
                }
                if (Instant.now().isBefore(deadline)) {
                    Thread.sleep(PAUSE);
                }
            }
        }
    }

    private boolean lags(Comparison comparison) {
        return !scope.allowed().contains(Kind.BEHIND)
                && comparison.countOf(Kind.BEHIND) + comparison.countOf(Kind.REORDERED) > 0;
    }

    /** Timestamps count, unless a mirror cannot have kept them. */
    private Alignment align(Marks source, Marks target, Scratch tables) {
        var timed = new Alignment(source, target, true, tables);
        boolean restamped = targetLog.sawStamped() || targetLog.sawTimeless() || sourceLog.sawTimeless();
        if (!restamped
                || scope.depth() == Scope.Depth.OFFSETS
                || timed.pairs() == Math.min(source.size(), target.size())) {
            return timed;
        }
        var untimed = new Alignment(source, target, false, tables);
        return untimed.pairs() > timed.pairs() ? untimed : timed;
    }

    @Override
    public void close() {
        sourceLog.close();
        targetLog.close();
    }
}
