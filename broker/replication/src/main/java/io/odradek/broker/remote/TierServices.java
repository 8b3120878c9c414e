package io.odradek.broker.remote;

import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.remote.cache.RemoteCache;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.RetryingReads;
import io.odradek.common.objectstore.StoreRetries;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.tiering.ReportStore;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What the parts of tiered storage share within one broker. Absent while the system is off. Thread-safe. */
public final class TierServices implements MetadataListener {

    /**
     * The broker's identity, threads and transports.
     *
     * @param io runs disk I/O and CPU-heavy work
     * @param random must be thread-safe
     */
    public record Context(
            int brokerId,
            UUID incarnationId,
            ObjectStore store,
            Shard control,
            Executor io,
            RandomGenerator random,
            ControlTransport transport,
            MetadataView view,
            TopicConfigs configs,
            long heapBytes) {}

    private final Context context;
    private final TieringProblems problems;
    private final TieringCommitClient commits;
    private final ObjectStore store;
    private final RemoteCache cache;
    private final List<Consumer<BrokerTierSettings>> settingsListeners = new CopyOnWriteArrayList<>();
    private final TierCounters counters = new TierCounters();
    private final AtomicLong reportSequence = new AtomicLong();

    private volatile BrokerTierSettings settings;

    /** The store id whose marker this process has found; empty if none. */
    private volatile String verifiedStoreId = "";

    public TierServices(Context context) {
        this.context = context;
        this.problems = new TieringProblems(context.control()::wallClockMs);
        this.commits = new TieringCommitClient(
                context.transport(),
                context.control(),
                context.view(),
                context.brokerId(),
                context.incarnationId(),
                problems);
        this.settings = BrokerTierSettings.of(context.configs(), ClusterImage.EMPTY, context.heapBytes());
        this.store = new RetryingReads(context.store(), retries(), this::witnessOf);
        this.cache = new RemoteCache(
                context.store(),
                context.control(),
                nanos ->
                        counters.fetchThrottle().record(nanos, context.control().nanoTime()));
        applySettings();
    }

    private void applySettings() {
        cache.configure(settings.cacheBytes(), settings.fetchBytesPerSecond());
        if (settings.readOnly()) {
            problems.report(TieringProblem.Kind.UPLOAD_BLOCKED, "remote.log.read.only is set");
        } else {
            problems.resolve(TieringProblem.Kind.UPLOAD_BLOCKED);
        }
    }

    public int brokerId() {
        return context.brokerId();
    }

    /** For background jobs: a read that fails only for its object is repeated, and then ends as unreadable. */
    public ObjectStore store() {
        return store;
    }

    /** The marker vouches for every other object, and the last backup for the marker. */
    private String witnessOf(String key) {
        ClusterImage image = view().current();
        if (image.tiering().storeId().isEmpty()) {
            return key;
        }
        String marker = BucketLayout.of(image).marker();
        @Nullable BackupPin pin = image.tiering().backup();
        return key.equals(marker) && pin != null ? pin.key() : marker;
    }

    public Shard control() {
        return context.control();
    }

    public Executor io() {
        return context.io();
    }

    public RandomGenerator random() {
        return context.random();
    }

    public TopicConfigs configs() {
        return context.configs();
    }

    public MetadataView view() {
        return context.view();
    }

    public TieringProblems problems() {
        return problems;
    }

    public TierCounters counters() {
        return counters;
    }

    public long heapBytes() {
        return context.heapBytes();
    }

    /** Whether {@code image} has this process's registration, so that it is not from before the process started. */
    public boolean isRegisteredIn(ClusterImage image) {
        @Nullable BrokerImage self = image.brokers().get(brokerId());
        return self != null && self.incarnationId().equals(context.incarnationId());
    }

    public TieringCommitClient commits() {
        return commits;
    }

    /** For clients' reads. Background jobs use a {@code DirectSource}, so that they evict nothing. */
    public RemoteCache cache() {
        return cache;
    }

    public BrokerTierSettings settings() {
        return settings;
    }

    /** The backoff, with jitter, after {@code failures} consecutive failures of a request to the store. */
    public long retryDelayNanos(int failures) {
        return settings.retryDelayNanos(failures, random());
    }

    /** @param listener runs on the control event loop after each change */
    public void onSettingsChange(Consumer<BrokerTierSettings> listener) {
        settingsListeners.add(listener);
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change.kind() == ImageDelta.Kind.REMOVED) {
                counters.forget(change.name());
            }
        }
        if (context.configs().changedForThisBroker(delta)) {
            BrokerTierSettings updated = BrokerTierSettings.of(context.configs(), image, context.heapBytes());
            if (!updated.equals(settings)) {
                settings = updated;
                applySettings();
                settingsListeners.forEach(listener -> listener.accept(updated));
            }
        }
    }

    /** Whether this process has found the marker of the cluster's store. Until then it must not trust the store. */
    public boolean isStoreVerified() {
        String verified = verifiedStoreId;
        return !verified.isEmpty() && verified.equals(view().current().tiering().storeId());
    }

    /** Whether this broker may upload and delete. */
    public boolean isStoreWritable() {
        return isStoreVerified() && !settings.readOnly();
    }

    /**
     * Sets {@link #isStoreVerified}, and reports the result to the controller. Each report is a metadata change, so call
     * it only when the result changes. Call on the control event loop, which also runs {@code callback}.
     *
     * @param failure why the store is definitely not the cluster's; null if it is. An outage is no result
     */
    public TieringCommitClient.Call reportStore(
            String storeId, @Nullable String failure, Consumer<TieringCommitClient.Result> callback) {
        verifiedStoreId = failure == null ? storeId : "";
        ReportStore.Builder report = ReportStore.newBuilder()
                .setStoreId(storeId)
                .setVerified(failure == null)
                .setReason(Objects.requireNonNullElse(failure, ""))
                .setSequence(reportSequence.incrementAndGet());
        return commits.submit(
                TieringOperation.newBuilder().setReportStore(report).build(), control(), callback);
    }

    /** Whether this broker runs the backups and purge tasks: it is the unfenced, verified broker with the lowest id. */
    public boolean isHousekeeper(ClusterImage image) {
        return isStoreWritable()
                && image.brokers().values().stream()
                        .filter(broker -> !broker.fenced() && image.tiering().isVerified(broker.id()))
                        .min(Comparator.comparingInt(BrokerImage::id))
                        .filter(broker -> broker.id() == brokerId()
                                && broker.incarnationId().equals(context.incarnationId()))
                        .isPresent();
    }

    /**
     * Whether a backup may still need objects that the metadata stopped referring to at {@code metadataOffset}. Held
     * backups do not count.
     */
    public boolean isPinnedByBackup(long metadataOffset) {
        @Nullable BackupPin pin = view().current().tiering().backup();
        return settings.backupsEnabled() && (pin == null || pin.keptFrom() < metadataOffset);
    }

    /** For work that one failed request must not undo. It does not wait for an outage to end. Results complete on the control event loop. */
    public StoreRetries retries() {
        return new StoreRetries(this::scheduleRetry, control()::nanoTime, this::retryDelayNanos, 0, _ -> {});
    }

    private void scheduleRetry(Runnable task, long delayNanos) {
        if (delayNanos == 0) {
            control().execute(task);
        } else {
            Shard.Timer _ = control().schedule(task, delayNanos);
        }
    }

    /** Stops sending operations. The store belongs to the node, which closes it. */
    public void close() {
        commits.close();
    }
}
