package io.odradek.broker.remote;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.remote.RemoteKey;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tiered storage state of one open replica, in any role. It exists while the topic is tiered or the partition has a
 * head, and is replaced when the log is reopened. Confined to the partition's event loop.
 *
 * <p>A metadata image is applied in three steps of one task: {@link #update}, the replica's role change, and
 * {@link #publish}. A new leader therefore never runs with an older head.
 */
public final class PartitionTier {

    private final TierServices services;
    private final Shard loop;
    private final Supplier<ClusterImage> image;
    private final PartitionKey key;
    private final String topic;
    private final PartitionReplica replica;
    private final PartitionLog log;
    private final LeaderOperations operations;
    private final ManifestJobQueue jobs;

    private List<TierListener> listeners = List.of();
    private List<Object> parts = List.of();
    private TopicTierSettings settings;
    private @Nullable SeenHead seen;

    /** The leader epoch of the jobs and operations. */
    private int workEpoch = -1;

    private int publishedEpoch = -1;
    private long corruptBelow;
    private long unusableBelow;
    private boolean wasLeader;
    private boolean headChanged;
    private boolean settingsChanged;
    private boolean closed;

    /** @param image supplies the latest image that {@code loop} has received */
    public PartitionTier(
            TierServices services,
            Shard loop,
            Supplier<ClusterImage> image,
            PartitionKey key,
            String topic,
            PartitionReplica replica,
            PartitionLog log,
            TopicTierSettings settings) {
        this.services = services;
        this.loop = loop;
        this.image = image;
        this.key = key;
        this.topic = topic;
        this.replica = replica;
        this.log = log;
        this.settings = settings;
        this.operations = new LeaderOperations(services, loop, key, topic);
        this.jobs = new ManifestJobQueue(operations);
    }

    public TierServices services() {
        return services;
    }

    public Shard loop() {
        return loop;
    }

    /** The metadata image that the head, the settings and the role are from. */
    public ClusterImage image() {
        return image.get();
    }

    /** This partition in that image; empty once its topic is deleted. */
    public Optional<PartitionImage> partition() {
        return image().partition(key.topicId(), key.partition());
    }

    public PartitionKey key() {
        return key;
    }

    public String topic() {
        return topic;
    }

    public PartitionReplica replica() {
        return replica;
    }

    public PartitionLog log() {
        return log;
    }

    public TopicTierSettings settings() {
        return settings;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Null until the remote log is activated. */
    public @Nullable RemoteLogHead head() {
        return seen == null ? null : seen.head();
    }

    /** A metadata offset whose image includes {@link #head}: the first that this replica saw. -1 without a head. */
    public long headOffset() {
        return seen == null ? -1 : seen.metadataOffset();
    }

    public TierMode mode() {
        return TierMode.of(settings, head());
    }

    /** The start offset of the whole log, as clients see it. */
    public long logStartOffset() {
        return seen == null ? log.logStartOffset() : seen.head().startOffset();
    }

    /** The first offset that may be served from the local log. */
    public long localReadableStart() {
        return seen == null
                ? log.logStartOffset()
                : Math.max(
                        localIntactStart(),
                        Math.max(seen.head().startOffset(), seen.head().cleanedTo()));
    }

    /** The local start offset, or the end of the last local damage for which the bucket stands in. */
    public long localIntactStart() {
        long damagedTo = seen == null
                ? 0
                : Math.min(Math.max(corruptBelow, unusableBelow), seen.head().endOffset());
        return Math.max(log.logStartOffset(), damagedTo);
    }

    /** Serves the uploaded offsets below {@code offset} from the bucket while a repair is pending; 0 ends that. */
    public void setCorruptBelow(long offset) {
        corruptBelow = offset;
    }

    /** Gives up the local records below {@code offset}, which are uploaded, because some cannot be repaired in place. */
    public void discardLocalBelow(long offset) {
        if (offset > unusableBelow) {
            unusableBelow = offset;
            notifyListeners(TierListener::onLocalDamage);
        }
    }

    /** The offset to which the local start must rise because of {@link #discardLocalBelow}. */
    public long unusableBelow() {
        return unusableBelow;
    }

    /** The offset to which the local start may rise. Once tiering is switched off, the bucket no longer counts as a copy. */
    public long localDeletionLimit() {
        if (seen == null) {
            return settings.enabled() ? log.logStartOffset() : Long.MAX_VALUE;
        }
        return settings.enabled() ? seen.head().nextUploadOffset() : seen.head().startOffset();
    }

    /** The assigned replicas whose brokers have not verified the store. Local retention and compaction must wait for them. */
    public List<Integer> unverifiedReplicas() {
        ClusterImage current = image();
        return partition().stream()
                .flatMap(partition -> partition.replicas().stream())
                .filter(broker -> !current.tiering().isVerified(broker))
                .toList();
    }

    // ------------------------------------------------------------------ parts

    public void addListener(TierListener listener) {
        listeners = Stream.concat(listeners.stream(), Stream.of(listener)).toList();
    }

    /** Makes {@code part} available through {@link #part}, and adds it as a listener if it is one. */
    public void attach(Object part) {
        parts = Stream.concat(parts.stream(), Stream.of(part)).toList();
        if (part instanceof TierListener listener) {
            addListener(listener);
        }
    }

    /** The attached part of that class or interface; null if there is none. */
    public <T> @Nullable T part(Class<T> type) {
        for (int i = 0; i < parts.size(); i++) {
            if (type.isInstance(parts.get(i))) {
                return type.cast(parts.get(i));
            }
        }
        return null;
    }

    public RemoteLogAudit audit() {
        return Objects.requireNonNull(part(RemoteLogAudit.class));
    }

    /** Has a leader audit the remote log if an object is damaged, or check the object if the cause is not known. */
    public void onReadFailed(ObjectStoreException cause) {
        long offset = RemoteKey.parse(cause.key()).map(RemoteKey::offset).orElse(-1L);
        if (cause.isDamage()) {
            notifyListeners(listener -> listener.onSuspected(offset));
        } else if (offset >= 0) {
            notifyListeners(listener -> listener.onUnread(offset));
        }
    }

    /** This leader has told a follower to restart at the end of the remote log. */
    public void onFollowerRefused() {
        notifyListeners(TierListener::onFollowerRefused);
    }

    public void report(TieringProblem.Kind kind, String message) {
        if (!closed) {
            services.problems().report(kind, key, topic, message);
        }
    }

    public void resolve(TieringProblem.Kind kind) {
        if (!closed) {
            services.problems().resolve(kind, key);
        }
    }

    // ------------------------------------------------------------------ the leader's operations

    /**
     * Queues a job, unless it is queued already. A running job may queue itself again.
     *
     * @return false if this replica is not the leader, or has no head
     */
    public boolean submit(ManifestJob job) {
        if (!leads() || seen == null) {
            return false;
        }
        jobs.submit(job, workEpoch);
        return true;
    }

    /**
     * Requests a head, if this is the leader of an activating partition and the cluster has a store id. Repeat it until
     * the head appears, because the controller may defer it.
     */
    public void activate() {
        if (leads()
                && mode() == TierMode.ACTIVATING
                && !image().tiering().storeId().isEmpty()) {
            operations.activate(workEpoch, log.logStartOffset(), log.logEndOffset());
        }
    }

    /**
     * Requests a higher log start offset, if this is the leader and has a head. It is retried during this leader epoch,
     * and is in effect once {@link #head} shows it.
     */
    public void advanceStart(long offset) {
        if (leads() && seen != null && offset > seen.head().startOffset()) {
            operations.advanceStart(workEpoch, offset);
        }
    }

    /**
     * Requests the removal of the head, if this is the leader and tiering is switched off. In mode
     * {@link TierMode#RECALLING} the caller vouches that every replica has all records. Repeat it until this is closed.
     */
    public void removeHead() {
        if (leads() && seen != null && !settings.enabled()) {
            operations.remove(workEpoch, mode() == TierMode.RECALLING);
        }
    }

    /** Parts may call during the role change, before {@link #publish} has ended the previous epoch's work. */
    private boolean leads() {
        endOutdatedWork();
        return !closed && replica.isLeader();
    }

    private void endOutdatedWork() {
        if (workEpoch != replica.leaderEpoch()) {
            workEpoch = replica.leaderEpoch();
            operations.cancelAll();
            jobs.cancelAll();
        }
    }

    // ------------------------------------------------------------------ called by the replica's host

    /** Takes the head from {@link #image}, without notifying anyone. */
    public void update(TopicTierSettings newSettings) {
        ClusterImage current = image();
        @Nullable RemoteLogHead newHead = current.tiering().head(key.topicId(), key.partition());
        if (!Objects.equals(newHead, head())) {
            seen = newHead == null ? null : new SeenHead(newHead, current.offset());
            headChanged = true;
        }
        settingsChanged |= !newSettings.equals(settings);
        settings = newSettings;
    }

    /** Notifies the jobs and the listeners of what {@link #update} and the role change have changed. */
    public void publish() {
        boolean newRole = publishedEpoch != replica.leaderEpoch();
        boolean newHead = headChanged;
        boolean newSettings = settingsChanged;
        publishedEpoch = replica.leaderEpoch();
        headChanged = false;
        settingsChanged = false;
        endOutdatedWork();
        if (wasLeader && !replica.isLeader()) {
            services.problems().forget(key);
        }
        wasLeader = replica.isLeader();
        if (newHead && seen != null) {
            jobs.onHead(seen);
        }
        if (newRole) {
            notifyListeners(TierListener::onRoleChange);
        }
        if (newSettings) {
            notifyListeners(TierListener::onSettings);
        }
        if (newHead) {
            notifyListeners(TierListener::onHead);
        }
    }

    public void onHighWatermark() {
        if (publishedEpoch == replica.leaderEpoch()) {
            notifyListeners(TierListener::onHighWatermark);
        }
    }

    private void notifyListeners(Consumer<TierListener> event) {
        List<TierListener> current = listeners;
        for (int i = 0; i < current.size() && !closed; i++) {
            event.accept(current.get(i));
        }
    }

    public void close() {
        if (!closed) {
            closed = true;
            operations.cancelAll();
            jobs.cancelAll();
            listeners.forEach(TierListener::onClosed);
            services.problems().forget(key);
        }
    }
}
