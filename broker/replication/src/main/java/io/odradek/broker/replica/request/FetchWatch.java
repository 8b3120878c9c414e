package io.odradek.broker.replica.request;

import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * The link between a fetch session and one partition, through which the session is notified of new data, like a watcher
 * in Apache's fetch purgatory. The session owns it and passes it with every read request; its mutable fields are
 * confined to the partition's event loop.
 *
 * <p>The exception is the <i>offer</i>. A consumer that was sent the last records will next ask for the offset after
 * them, so the read arms the watch there in advance, and offers it. The session can then {@link #acceptOffer accept} it
 * instead of reading again, which on another event loop takes a message in each direction. New records withdraw an open
 * offer without a notification. One atomic operation decides which of the two came first. A follower's session accepts
 * when it sends the records, so nothing more is read ahead while they wait.
 */
public final class FetchWatch {
    private static final AtomicReferenceFieldUpdater<FetchWatch, @Nullable ReadRequest> OFFER =
            AtomicReferenceFieldUpdater.newUpdater(FetchWatch.class, ReadRequest.class, "offer");

    /** Receives notifications about the partitions that it watches. Confined to {@link #shard}. */
    public interface Subscriber {
        Shard shard();

        /** Called on its event loop, once for all notifications from one iteration of a partition's event loop. */
        void onNotifications(List<Notification> notifications);

        /** Whether it must be notified of lost leadership even while it is not waiting for records. */
        default boolean wantsLeadershipChanges() {
            return false;
        }
    }

    /**
     * Identifies the fetching client; the same for all partitions of a session.
     *
     * @param broker the follower's id; -1 for a consumer
     * @param brokerEpoch the follower's broker epoch
     * @param createdNanos when the session was created
     * @param rack a consumer's rack, empty if it has none; null if only the leader may serve it
     * @param readsCommitted whether its isolation level is read_committed
     * @param supportsMarkers whether it understands transaction markers, as clients do since 0.11
     * @param hidesResets whether it must not be sent producer resets, although it is sent batches as they are stored
     */
    public record FetcherInfo(
            int broker,
            long brokerEpoch,
            long createdNanos,
            @Nullable String rack,
            boolean readsCommitted,
            boolean supportsMarkers,
            boolean hidesResets) {}

    /**
     * A session's request to read one partition.
     *
     * @param leaderEpoch the leader epoch as the fetcher knows it; -1 if not provided
     * @param lastFetchedEpoch the epoch of its last record; -1 if not provided
     * @param flushed a follower's fsynced offset; -1 if not provided
     * @param bytesMax 0 to read only the offsets
     * @param minOneBatch whether the first batch is sent even if it is larger than {@code bytesMax}
     * @param keepWatching whether to keep watching even if records were found, because they may be fewer than the
     *     minimum bytes
     */
    public record ReadRequest(
            FetchWatch watch,
            Kind kind,
            long offset,
            int leaderEpoch,
            int lastFetchedEpoch,
            long flushed,
            int bytesMax,
            boolean minOneBatch,
            boolean keepWatching) {

        /** A copy limited to the given number of bytes. */
        public ReadRequest limitedTo(int budget, boolean atLeastOneBatch) {
            return new ReadRequest(
                    watch,
                    kind,
                    offset,
                    leaderEpoch,
                    lastFetchedEpoch,
                    flushed,
                    Math.min(bytesMax, budget),
                    atLeastOneBatch,
                    keepWatching);
        }

        /** The type of fetch. */
        public enum Kind {
            CONSUMER,
            /** A follower sends its position, and its log is checked for divergence. */
            FOLLOWER_START,
            /** A follower continues from the last records that it was sent. */
            FOLLOWER_STREAM
        }
    }

    /** A change in a watched partition since it was last read. */
    public sealed interface Notification {
        FetchWatch watch();

        /**
         * There are records to read, or this broker has lost leadership.
         *
         * @param read the records, read ahead if the subscriber is on another event loop, to save a round trip;
         *     the receiver must close its slice
         */
        record DataAvailable(FetchWatch watch, @Nullable PartitionReadResult read) implements Notification {}

        /**
         * Offsets that a follower should learn immediately, even without records: a new log start offset, or a high
         * watermark that lets it serve more to consumers.
         */
        record OffsetsChanged(FetchWatch watch, int leaderEpoch, long highWatermark, long logStartOffset)
                implements Notification {}

        /** Every replica has compacted up to {@code offset}. */
        record Compacted(FetchWatch watch, int leaderEpoch, long offset) implements Notification {}
    }

    /** The replica that is watched. Confined to its event loop. */
    public interface WatchedReplica {
        PartitionReadResult read(ReadRequest request) throws PageCacheMissException;

        /** Records a follower's progress, reported between reads. */
        void progress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed);

        void detach(FetchWatch watch);
    }

    private final Subscriber subscriber;
    private final UUID topicId;
    private final int partition;
    private final FetcherInfo fetcher;
    private final Object name;

    /** The same as {@link #armedWith} while the offer is open; otherwise null. */
    private volatile @Nullable ReadRequest offer;

    // This field and the following ones are confined to the partition's event loop.
    public @Nullable WatchedReplica watchedReplica;

    public @Nullable ReadRequest armedWith;

    public long sentWatermark = -1;

    /** There are records to read, but they wait for the leader replication quota. */
    public boolean throttled;

    /** There are records to read, and an I/O thread is loading them into the page cache. */
    public boolean prefetching;

    /** Its last read found remote records that were not downloaded or not due yet. */
    public boolean awaitsRemote;

    /** The session may hold a read that was made before its client requested it. */
    public boolean readAhead;

    private @Nullable NonBlockingReader reader;

    /**
     * @param name the subscriber's key for the partition
     */
    public FetchWatch(Subscriber subscriber, FetcherInfo fetcher, UUID topicId, int partition, Object name) {
        this.subscriber = subscriber;
        this.fetcher = fetcher;
        this.topicId = topicId;
        this.partition = partition;
        this.name = name;
    }

    public Subscriber subscriber() {
        return subscriber;
    }

    /** @param offered whether the subscriber is notified only if it accepts */
    public void arm(ReadRequest request, boolean offered) {
        armedWith = request;
        OFFER.lazySet(this, offered ? request : null);
    }

    /** Returns whether the subscriber was waiting for a notification. */
    public boolean disarm() {
        boolean armed = armedWith != null;
        armedWith = null;
        return armed && (offer == null || OFFER.getAndSet(this, null) == null);
    }

    /**
     * Accepts the open offer if it matches the session's position. Called on the subscriber's event loop.
     *
     * @return whether the subscriber will be notified of records from {@code offset}, as after an empty read there
     */
    public boolean acceptOffer(long offset, int leaderEpoch, int bytesMax) {
        @Nullable ReadRequest open = offer;
        return open != null
                && open.offset() == offset
                && open.leaderEpoch() == leaderEpoch
                && open.bytesMax() <= bytesMax
                && OFFER.compareAndSet(this, open, null);
    }

    /** Created lazily, because watches of idle partitions need none. */
    public NonBlockingReader reader() {
        if (reader == null) {
            reader = new NonBlockingReader();
        }
        return reader;
    }

    public void dropReader() {
        reader = null;
    }

    public boolean awaitsDisk() {
        return reader != null && reader.awaitsRetry();
    }

    public UUID topicId() {
        return topicId;
    }

    public int partition() {
        return partition;
    }

    public int follower() {
        return fetcher.broker();
    }

    public boolean isFollower() {
        return fetcher.broker() >= 0;
    }

    public boolean supportsMarkers() {
        return fetcher.supportsMarkers();
    }

    public boolean hidesResets() {
        return fetcher.hidesResets();
    }

    public boolean readsCommitted() {
        return fetcher.readsCommitted();
    }

    public long brokerEpoch() {
        return fetcher.brokerEpoch();
    }

    /** Whether it belongs to a later incarnation of the same follower, or to a later session. */
    public boolean isNewerThan(FetchWatch other) {
        return brokerEpoch() == other.brokerEpoch()
                ? fetcher.createdNanos() - other.fetcher.createdNanos() > 0
                : brokerEpoch() > other.brokerEpoch();
    }

    public @Nullable String rack() {
        return fetcher.rack();
    }

    public Object name() {
        return name;
    }

    /** Reports the follower's progress to the replica, if it is still attached. */
    public void progress(int leaderEpoch, long logEnd, long flushed) {
        if (watchedReplica != null) {
            watchedReplica.progress(this, leaderEpoch, logEnd, flushed);
        }
    }

    /** Detaches from the replica. */
    public void close() {
        if (watchedReplica != null) {
            watchedReplica.detach(this);
        }
    }
}
