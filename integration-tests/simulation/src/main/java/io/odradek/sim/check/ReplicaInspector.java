package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.ControllerCore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.ReadOutcome;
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
    static Optional<ClusterImage> committed(List<SimHost> hosts) {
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

    /** The batches of a log from its start to {@code end}. */
    static List<BatchIdentity> batches(PartitionAccess replica, long end) {
        List<BatchIdentity> stamps = new ArrayList<>();
        eachBatch(
                replica,
                end,
                batch -> stamps.add(new BatchIdentity(
                        batch.baseOffset(), batch.lastOffset(), batch.leaderEpoch(), batch.crc(), batch.isCrcValid())));
        return stamps;
    }

    /** The last record of a key. */
    record LastValue(long offset, boolean isTombstone, int valueHash) {}

    /** The last committed record of each key, including those of committed transactions. */
    static Map<ByteBuffer, LastValue> lastValues(PartitionAccess replica) {
        Map<ByteBuffer, LastValue> lastValue = new HashMap<>();
        Map<Long, Map<ByteBuffer, LastValue>> open = new HashMap<>();
        eachBatch(replica, replica.replica().highWatermark(), batch -> {
            if (batch.isControl()) {
                Map<ByteBuffer, LastValue> ended = open.remove(batch.producerId());
                if (ended != null
                        && TransactionMarker.find(batch)
                                .map(TransactionMarker::commit)
                                .orElse(false)) {
                    ended.forEach(
                            (key, value) -> lastValue.merge(key, value, (a, b) -> a.offset() > b.offset() ? a : b));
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
                    into.put(key, new LastValue(record.offset(), value == null, value == null ? 0 : value.hashCode()));
                }
            }
        });
        return lastValue;
    }

    static void eachBatch(PartitionAccess replica, long end, Consumer<RecordBatchView> action) {
        long at = replica.log().logStartOffset();
        try {
            while (at < end) {
                ReadOutcome read = replica.log().read(at, READ_BYTES, end, true);
                if (!(read instanceof LogSlice slice)) {
                    return;
                }
                try (slice) {
                    ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                    slice.copyTo(bytes);
                    BatchCursor cursor = new BatchCursor(bytes.flip());
                    while (cursor.next()) {
                        action.accept(cursor.view());
                        at = cursor.view().nextOffset();
                    }
                    if (at <= slice.firstOffset()) {
                        throw new IllegalStateException(replica.log() + " has no batch at offset " + at);
                    }
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
