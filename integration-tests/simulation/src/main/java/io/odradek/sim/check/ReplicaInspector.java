package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.node.SimHost;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the replicas and the metadata of simulated hosts directly, for the checkers. */
public final class ReplicaInspector {
    private static final int READ_BYTES = 1 << 20;
    private static final int DECOMPRESSED_BYTES_MAX = 16 << 20;

    private ReplicaInspector() {}

    /** Visits every open replica of every running host. */
    public static void each(List<SimHost> hosts, BiConsumer<SimHost, PartitionAccess> action) {
        for (SimHost host : hosts) {
            BrokerCore broker = host.broker();
            if (broker == null) {
                continue;
            }
            for (int i = 0; i < broker.replicas().shards().count(); i++) {
                for (PartitionAccess replica : broker.replicas().replicas(i).all()) {
                    action.accept(host, replica);
                }
            }
        }
    }

    /** The latest metadata that any controller knows to be committed. */
    public static Optional<ClusterImage> committed(List<SimHost> hosts) {
        ClusterImage latest = null;
        for (SimHost host : hosts) {
            ControllerCore controller = host.controller();
            if (controller != null && (latest == null || controller.committed().offset() > latest.offset())) {
                latest = controller.committed();
            }
        }
        return Optional.ofNullable(latest);
    }

    /** The fields that identify a batch. */
    record BatchIdentity(long baseOffset, long lastOffset, int leaderEpoch, int crc, boolean valid) {}

    /** Whether no committed batch of the replica is corrupt. */
    public static boolean hasValidChecksums(SimHost host, PartitionAccess replica) {
        return batches(read(host, replica, replica.replica().highWatermark())).stream()
                .allMatch(BatchIdentity::valid);
    }

    /** The segments on that host's disk. */
    public static int segments(SimHost host, List<SimHost> hosts) {
        return ResourceCounts.of(host, hosts).segments();
    }

    /** The batches of these chunks, which must not begin or end inside a batch. */
    static List<BatchIdentity> batches(List<LogChunk> chunks) {
        List<BatchIdentity> stamps = new ArrayList<>();
        eachBatch(
                chunks,
                batch -> stamps.add(new BatchIdentity(
                        batch.baseOffset(), batch.lastOffset(), batch.leaderEpoch(), batch.crc(), batch.isCrcValid())));
        return stamps;
    }

    /** The offset up to which the local log can be read without meeting a corrupt batch. */
    public static long endOfValidBatches(PartitionAccess replica) {
        long start = replica.log().logStartOffset();
        return batches(readLocal(replica, start, replica.log().logEndOffset())).stream()
                .takeWhile(BatchIdentity::valid)
                .mapToLong(batch -> batch.lastOffset() + 1)
                .reduce(start, Math::max);
    }

    /** The last record of a key. */
    record LastValue(long offset, boolean isTombstone, int valueHash) {}

    /** The last committed record of each key, including those of committed transactions. */
    static Map<ByteBuffer, LastValue> lastValues(PartitionAccess replica) {
        Map<ByteBuffer, LastValue> lastValue = new HashMap<>();
        Map<Long, Map<ByteBuffer, LastValue>> open = new HashMap<>();
        eachBatch(
                readLocal(
                        replica,
                        replica.log().logStartOffset(),
                        replica.replica().highWatermark()),
                batch -> {
                    if (batch.isControl()) {
                        Map<ByteBuffer, LastValue> ended = open.remove(batch.producerId());
                        if (ended != null
                                && TransactionMarker.find(batch)
                                        .map(TransactionMarker::commit)
                                        .orElse(false)) {
                            ended.forEach((key, value) ->
                                    lastValue.merge(key, value, (a, b) -> a.offset() > b.offset() ? a : b));
                        }
                        return;
                    }
                    Map<ByteBuffer, LastValue> into = batch.isTransactional()
                            ? open.computeIfAbsent(batch.producerId(), _ -> new HashMap<>())
                            : lastValue;
                    RecordIterator records = new RecordIterator(batch, DECOMPRESSED_BYTES_MAX);
                    while (records.hasNext()) {
                        LogRecord record = records.next();
                        ByteBuffer key = record.key();
                        ByteBuffer value = record.value();
                        if (key != null) {
                            into.put(
                                    key,
                                    new LastValue(
                                            record.offset(), value == null, value == null ? 0 : value.hashCode()));
                        }
                    }
                });
        return lastValue;
    }

    static void eachBatch(List<LogChunk> chunks, Consumer<RecordBatchView> action) {
        for (LogChunk chunk : chunks) {
            for (var cursor = new BatchCursor(chunk.batches().duplicate()); cursor.next(); ) {
                if (cursor.view().nextOffset() > chunk.from() && cursor.view().baseOffset() < chunk.next()) {
                    action.accept(cursor.view());
                }
            }
        }
    }

    /** The log from its start to {@code end} as the replica would serve it: locally where it can, else from the bucket. */
    public static List<LogChunk> read(SimHost host, PartitionAccess replica, long end) {
        return read(host, replica, replica.localReadableStart(), end);
    }

    /** The same records, but from the bucket as far as that has them. */
    static List<LogChunk> readRemoteFirst(SimHost host, PartitionAccess replica, long end) {
        RemoteLogHead head = head(replica);
        return read(host, replica, Math.max(replica.localReadableStart(), head == null ? 0 : head.endOffset()), end);
    }

    private static List<LogChunk> read(SimHost host, PartitionAccess replica, long localFrom, long end) {
        List<LogChunk> chunks = new ArrayList<>();
        RemoteLogHead head = head(replica);
        if (head != null) {
            var inspector = new BucketInspector(host.bucket());
            chunks.addAll(LogChunk.of(
                    inspector, inspector.objects(head.manifest()), head.startOffset(), Math.min(localFrom, end)));
        }
        chunks.addAll(readLocal(replica, localFrom, end));
        return chunks;
    }

    private static @Nullable RemoteLogHead head(PartitionAccess replica) {
        PartitionTier tier = replica.tier();
        return tier == null ? null : tier.head();
    }

    private static List<LogChunk> readLocal(PartitionAccess replica, long from, long end) {
        List<LogChunk> chunks = new ArrayList<>();
        PartitionLog log = replica.log();
        long at = from;
        try {
            while (at < end && log.read(at, READ_BYTES, end, true) instanceof LogSlice slice) {
                try (slice) {
                    if (slice.nextOffset() <= at) {
                        throw new IllegalStateException(log + " has no batch at offset " + at);
                    }
                    ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                    slice.copyTo(bytes);
                    chunks.add(new LogChunk(at, slice.nextOffset(), bytes.flip(), log.aborted(at, slice.nextOffset())));
                    at = slice.nextOffset();
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return chunks;
    }
}
