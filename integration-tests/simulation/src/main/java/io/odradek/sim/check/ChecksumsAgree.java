package io.odradek.sim.check;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.sim.node.SimHost;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks each committed batch as soon as it is in a replica's segment file: its checksum must be valid, and the same on
 * all replicas. By the end of a run, a repair may have hidden that a broker wrote wrong bytes. Reads the disks directly,
 * so that it meets no fault and changes no cache.
 */
public final class ChecksumsAgree implements ClusterChecker {
    private record Copy(int host, PartitionKey partition) {}

    private record Batch(PartitionKey partition, long offset) {}

    /** The next batch to check in one log. */
    private static final class Cursor {
        final PartitionLog log;
        final long base;
        final Path segment;
        long offset;
        int position;

        Cursor(PartitionLog log, long inSegment) {
            this.log = log;
            this.base = log.segmentBase(inSegment);
            this.segment = SegmentFiles.of(log.directory(), base, SegmentFiles.LOG);
            this.offset = base;
        }
    }

    private final Map<Copy, Cursor> cursors = new HashMap<>();
    private final Map<Batch, Integer> checksums = new HashMap<>();
    private final Predicate<String> skipped;

    /** @param skipped the topics that may be compacted for a time, or allow unclean elections */
    public ChecksumsAgree(Predicate<String> skipped) {
        this.skipped = skipped;
    }

    @Override
    public void poll(List<SimHost> hosts) {
        ReplicaInspector.each(hosts, (host, replica) -> {
            boolean compacted = replica.log().config().rules().keyRequired();
            if (!compacted && !skipped.test(replica.topic())) {
                cursors.compute(new Copy(host.id(), replica.key()), (_, cursor) -> advance(host, replica, cursor));
            }
        });
    }

    private Cursor advance(SimHost host, PartitionAccess replica, @Nullable Cursor last) {
        PartitionLog log = replica.log();
        long committed = replica.replica().highWatermark();
        boolean continues = last != null
                && last.log.equals(log)
                && last.offset <= committed
                && last.base == log.segmentBase(last.base);
        Cursor cursor = last != null && continues ? last : new Cursor(log, log.logStartOffset());
        while (cursor.offset < committed) {
            checkSegment(host, replica, cursor, committed);
            long end = log.segmentEnd(cursor.base);
            // Below the recovery point, a segment that ends early has a gap or injected damage.
            if (end >= committed || (cursor.offset < end && end > log.recoveryPoint())) {
                break;
            }
            cursor = new Cursor(log, end);
        }
        return cursor;
    }

    private void checkSegment(SimHost host, PartitionAccess replica, Cursor cursor, long committed) {
        ByteBuffer file = host.disk().peek(cursor.segment);
        var batches = new BatchCursor(file.position(Math.min(cursor.position, file.limit())));
        RecordBatchView batch = batches.view();
        while (cursor.offset < committed && (batches.next() || batches.isMalformed())) {
            if (batches.isMalformed() || !batch.isCrcValid() || batch.baseOffset() < cursor.offset) {
                requireInjected(host, cursor, "is corrupt");
                return;
            }
            if (batch.nextOffset() > committed) {
                return;
            }
            var key = new Batch(replica.key(), batch.baseOffset());
            if (checksums.getOrDefault(key, batch.crc()) != batch.crc()) {
                requireInjected(host, cursor, "differs from the one that was committed there");
                return;
            }
            if (!mayBeDamaged(host, cursor)) {
                checksums.put(key, batch.crc());
            }
            cursor.offset = batch.nextOffset();
            cursor.position = batches.position();
        }
    }

    private static boolean mayBeDamaged(SimHost host, Cursor cursor) {
        return host.hasLostFiles()
                && (cursor.offset < cursor.log.endOffsetAtOpening()
                        || host.hasFlippedBit(cursor.segment, cursor.position));
    }

    private static void requireInjected(SimHost host, Cursor cursor, String problem) {
        if (!mayBeDamaged(host, cursor)) {
            throw new Violation(
                    ChecksumsAgree.class,
                    "on node %d, the batch at offset %d (position %d of %s) %s"
                            .formatted(host.id(), cursor.offset, cursor.position, cursor.segment, problem));
        }
    }
}
