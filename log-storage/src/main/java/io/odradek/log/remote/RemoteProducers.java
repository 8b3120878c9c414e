package io.odradek.log.remote;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.TransactionMarker;
import io.odradek.log.partition.ProducerState;
import io.odradek.log.partition.ProducerTracker;
import io.odradek.log.segment.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The idempotent producers at the end of an object, and the transactions that continue beyond it. Immutable. Its
 * methods take time in proportion to the number of producers, so call them on an I/O thread.
 *
 * <p>It is stored as the number of open transactions that abort, their producer ids, and a producer snapshot.
 */
public final class RemoteProducers {
    public static final RemoteProducers NONE = new RemoteProducers(new ProducerTracker(), Set.of());

    static final long NEVER_EXPIRE_MS = Long.MAX_VALUE / 4;

    /** Keeps the state far below {@link ObjectEntry#MAX_SECTION_BYTES}: a producer takes up to 182 bytes. */
    private static final int PRODUCERS_MAX = 200_000;

    /**
     * A transaction whose marker is at or after the object's end. It was decided before the object was uploaded.
     *
     * @param coordinatorEpoch that of the producer's previous marker, or -1
     */
    public record OpenTransaction(
            long producerId, short producerEpoch, int coordinatorEpoch, long firstOffset, boolean aborts) {
        ByteBuffer marker(boolean commit, long offset, int leaderEpoch, long timeMs) {
            return new TransactionMarker(commit, Math.max(0, coordinatorEpoch))
                    .batch(producerId, producerEpoch, timeMs)
                    .putLong(BatchFormat.BASE_OFFSET, offset)
                    .putInt(BatchFormat.LEADER_EPOCH, leaderEpoch);
        }
    }

    private final ByteBuffer snapshot;
    private final List<OpenTransaction> open;

    private RemoteProducers(ProducerTracker tracker, Set<Long> aborting) {
        this.snapshot = tracker.encode();
        this.open = tracker.producers().stream()
                .filter(ProducerState::isInTransaction)
                .map(producer -> new OpenTransaction(
                        producer.producerId(),
                        producer.epoch(),
                        producer.coordinatorEpoch(),
                        producer.transactionStart(),
                        aborting.contains(producer.producerId())))
                .toList();
    }

    /** Verifies that {@code bytes} are the producer state of the footer's object. */
    public static RemoteProducers decode(Footer footer, ByteBuffer bytes) {
        String key = footer.object().key();
        ByteBuffer in = bytes.slice();
        if (in.limit() != footer.object().producersSize() || Frame.crc(in) != footer.producersCrc()) {
            throw Frame.corrupt(key, "the checksum of its producer state does not match");
        }
        int count = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (count < 0 || count > in.remaining() / Long.BYTES) {
            throw Frame.corrupt(key, "its producer state is truncated");
        }
        Set<Long> aborting = new HashSet<>();
        for (int i = 0; i < count; i++) {
            aborting.add(in.getLong());
        }
        return new RemoteProducers(
                ProducerTracker.decode(in).orElseThrow(() -> Frame.corrupt(key, "its producer state is malformed")),
                aborting);
    }

    ByteBuffer encode() {
        List<OpenTransaction> aborting =
                open.stream().filter(OpenTransaction::aborts).toList();
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + aborting.size() * Long.BYTES + snapshot.remaining());
        out.putInt(aborting.size());
        aborting.forEach(transaction -> out.putLong(transaction.producerId));
        return out.put(snapshot.duplicate()).flip();
    }

    /** In the order of producer ids. */
    public List<OpenTransaction> openTransactions() {
        return open;
    }

    /**
     * The state for {@code PartitionLog.restartAt} of a log that receives the markers of the open transactions. It is
     * that of a log with all records, so a marker that an unclean election loses can be noticed.
     */
    public ProducerTracker forRestart() {
        return tracker();
    }

    /**
     * Returns the state after the batches that directly follow this one.
     *
     * @param endOffset the end of their range
     * @param aborted the aborted transactions that overlap it
     * @param expirationMs {@code producer.id.expiration.ms}, which counts from the upload of a producer's last batch
     */
    public RemoteProducers after(
            List<ByteBuffer> batches, long endOffset, List<AbortedTransaction> aborted, long nowMs, long expirationMs) {
        return after(batches, endOffset, aborted, nowMs, expirationMs, PRODUCERS_MAX);
    }

    /** Like the other overload, but keeps only the {@code countMax} most recent producers, and all open transactions. */
    RemoteProducers after(
            List<ByteBuffer> batches,
            long endOffset,
            List<AbortedTransaction> aborted,
            long nowMs,
            long expirationMs,
            int countMax) {
        ProducerTracker tracker = tracker();
        for (ByteBuffer buffer : batches) {
            var cursor = new BatchCursor(buffer.duplicate());
            while (cursor.next()) {
                tracker.apply(cursor.view(), nowMs);
            }
        }
        tracker.expire(nowMs, expirationMs);
        tracker.limitTo(Math.min(countMax, PRODUCERS_MAX));

        Set<Long> aborting = new HashSet<>();
        for (AbortedTransaction transaction : aborted) {
            if (transaction.firstOffset() < endOffset && transaction.lastOffset() >= endOffset) {
                aborting.add(transaction.producerId());
            }
        }
        // A log that restarted inside a transaction, and has none of its records, does not list it as aborted.
        Map<Long, Long> abortingSince = new HashMap<>();
        open.stream()
                .filter(OpenTransaction::aborts)
                .forEach(transaction -> abortingSince.put(transaction.producerId, transaction.firstOffset));
        for (ProducerState producer : tracker.producers()) {
            Long since = abortingSince.get(producer.producerId());
            if (since != null && since == producer.transactionStart()) {
                aborting.add(producer.producerId());
            }
        }
        return new RemoteProducers(tracker, aborting);
    }

    private ProducerTracker tracker() {
        return ProducerTracker.decode(snapshot).orElseThrow();
    }
}
