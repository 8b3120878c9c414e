package io.odradek.broker.replica.partition;

import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One partition of one fetch session. The session keeps it and passes it with every order; its
 * mutable part is confined to the partition's shard.
 */
public final class FetchWatch {
    /** Hears of news in partitions it watches. Confined to {@link #shard}. */
    public interface Subscriber {
        Shard shard();

        /** Called on its shard, once for all the news of a turn of another. */
        void onNotifications(List<Notification> notifications);

        /** Whether it is to hear that a leadership has ended even while it waits for no records. */
        default boolean wantsLeadershipChanges() {
            return false;
        }
    }

    /**
     * Who fetches, the same for all partitions of a session.
     *
     * @param broker the follower; -1 for a consumer
     * @param brokerEpoch of the follower's registration
     * @param createdNanos when the session began
     * @param rack a consumer's, empty when it names none; null when only the leader may serve it
     * @param readsCommitted whether it waits until transactions are decided
     * @param supportsMarkers whether the markers of transactions mean anything to it: since 0.11
     */
    public record FetcherInfo(
            int broker,
            long brokerEpoch,
            long createdNanos,
            @Nullable String rack,
            boolean readsCommitted,
            boolean supportsMarkers) {}

    /**
     * What a session wants read.
     *
     * @param leaderEpoch as the fetcher knows it, -1 when it does not say
     * @param lastFetchedEpoch the epoch of its last record, -1 when it does not say
     * @param flushed how far a follower's disk has come, -1 when it does not say
     * @param bytesMax 0 to learn the offsets only
     * @param minOneBatch whether the first batch is sent even when it is larger than {@code bytesMax}
     * @param keepWatching whether to watch on even when records were found, because they may be too
     *     few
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

        /** The same with at most so many bytes. */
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

        /** Who fetches. */
        public enum Kind {
            CONSUMER,
            /** A follower names its position: the logs are compared. */
            FOLLOWER_START,
            /** A follower takes what comes next. */
            FOLLOWER_STREAM
        }
    }

    /** Something happened in a watched partition since it was last read. */
    public sealed interface Notification {
        FetchWatch watch();

        /**
         * There are records to read, or this leadership has ended.
         *
         * @param read what there is to read, where the subscriber lives on another shard and would
         *     have to ask; whoever takes it closes its slice
         */
        record Readable(FetchWatch watch, @Nullable PartitionReadResult read) implements Notification {}

        /**
         * What a follower should know at once though no records tell it: its log is to start later,
         * or it may serve more to consumers.
         */
        record OffsetsChanged(FetchWatch watch, int leaderEpoch, long highWatermark, long logStartOffset) implements Notification {}

        /** Every replica has compacted up to {@code offset}. */
        record Compacted(FetchWatch watch, int leaderEpoch, long offset) implements Notification {}
    }

    /** The replica that is watched. Confined to its shard. */
    interface WatchedReplica {
        PartitionReadResult read(ReadRequest request) throws PageCacheMissException;

        /** How far a follower has come, told between orders. */
        void progress(FetchWatch watch, int leaderEpoch, long logEnd, long flushed);

        void detach(FetchWatch watch);
    }

    private final Subscriber subscriber;
    private final UUID topicId;
    private final int partition;
    private final FetcherInfo fetcher;
    private final Object name;

    // Confined to the partition's shard from here on.
    @Nullable
    WatchedReplica watchedReplica;

    @Nullable
    ReadRequest armedWith;

    long sentWatermark = -1;

    /** There is something to read, but not before the leader's quota allows. */
    boolean throttled;

    /** There is something to read, and an I/O thread brings it. */
    boolean prefetching;

    /** The session may hold a read that was made before its client asked for it. */
    boolean readAhead;

    private @Nullable NonBlockingReader reader;

    /**
     * @param name what the subscriber knows the partition by
     */
    public FetchWatch(Subscriber subscriber, FetcherInfo fetcher, UUID topicId, int partition, Object name) {
        this.subscriber = subscriber;
        this.fetcher = fetcher;
        this.topicId = topicId;
        this.partition = partition;
        this.name = name;
    }

    Subscriber subscriber() {
        return subscriber;
    }

    /** Watches of idle partitions need none. */
    NonBlockingReader reader() {
        if (reader == null) {
            reader = new NonBlockingReader();
        }
        return reader;
    }

    public UUID topicId() {
        return topicId;
    }

    public int partition() {
        return partition;
    }

    int follower() {
        return fetcher.broker();
    }

    boolean isFollower() {
        return fetcher.broker() >= 0;
    }

    boolean supportsMarkers() {
        return fetcher.supportsMarkers();
    }

    boolean readsCommitted() {
        return fetcher.readsCommitted();
    }

    long brokerEpoch() {
        return fetcher.brokerEpoch();
    }

    /** Whether it is of a later process of the same follower, or of a session that began later. */
    boolean isNewerThan(FetchWatch other) {
        return brokerEpoch() == other.brokerEpoch()
                ? fetcher.createdNanos() - other.fetcher.createdNanos() > 0
                : brokerEpoch() > other.brokerEpoch();
    }

    @Nullable
    String rack() {
        return fetcher.rack();
    }

    public Object name() {
        return name;
    }

    /** Tells the replica, while it is there, how far the follower has come. */
    public void progress(int leaderEpoch, long logEnd, long flushed) {
        if (watchedReplica != null) {
            watchedReplica.progress(this, leaderEpoch, logEnd, flushed);
        }
    }

    /** Nobody watches any more. */
    public void close() {
        if (watchedReplica != null) {
            watchedReplica.detach(this);
        }
    }
}
