package io.odradek.broker.metadata;

import io.odradek.common.history.HistorySink;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.event.MetadataEvents;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.Change;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.SnapshotPart;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.ReleaseLevels;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the metadata log from the active controller, across failovers, and publishes it to the {@link MetadataView}.
 * Confined to the control event loop.
 */
public final class MetadataFollower implements ControlTransport.StreamListener<MetadataUpdate> {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataFollower.class);

    /** How long to wait for metadata that is known to be committed. */
    static final long STALL_TIMEOUT_MS = 1000;

    private final Shard shard;
    private final ControlTransport transport;
    private final MetadataView view;
    private final String clusterId;
    private final int nodeId;
    private final long retryMs;
    private final Consumer<Throwable> fatal;
    private ControlTransport.@Nullable Stream<MetadataRequest> stream;
    private @Nullable ImageBuilder snapshot;
    private HistorySink events = HistorySink.NONE;
    private long messages;
    private boolean checking;
    private boolean stopped;

    /**
     * @param fatal called once if metadata cannot be applied: the node must not keep running with a wrong view of
     *     the cluster
     */
    public MetadataFollower(
            Shard shard,
            ControlTransport transport,
            MetadataView view,
            String clusterId,
            int nodeId,
            long retryMs,
            Consumer<Throwable> fatal) {
        this.shard = shard;
        this.transport = transport;
        this.view = view;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.retryMs = retryMs;
        this.fatal = fatal;
    }

    /** Reports all metadata changes to {@code sink}, for a node that has no controller to do so. Call before {@link #start}. */
    public void reportTo(HistorySink sink) {
        events = sink;
    }

    public void start() {
        shard.execute(this::open);
    }

    public void stop() {
        shard.execute(() -> {
            stopped = true;
            if (stream != null) {
                stream.cancel();
            }
        });
    }

    /**
     * Notes that the active controller has committed metadata up to {@code offset}. If the stream then delivers nothing
     * in time, the controller has changed or the connection is broken, and the stream is reopened. Call on the control
     * event loop.
     */
    public void onCommittedOffset(long offset) {
        if (checking || view.current().offset() >= offset) {
            return;
        }
        checking = true;
        long before = messages;
        ControlTransport.@Nullable Stream<MetadataRequest> awaited = stream;
        shard.schedule(
                () -> {
                    checking = false;
                    if (awaited != null && awaited.equals(stream) && messages == before && !stopped) {
                        LOG.info(
                                "Received no metadata from the controller for {} ms; reopening the metadata stream.",
                                STALL_TIMEOUT_MS);
                        awaited.cancel();
                        open();
                    }
                },
                TimeUnit.MILLISECONDS.toNanos(STALL_TIMEOUT_MS));
    }

    private void open() {
        if (stopped) {
            return;
        }
        snapshot = null;
        stream = transport.metadata(
                MetadataRequest.newBuilder()
                        .setClusterId(clusterId)
                        .setNodeId(nodeId)
                        .setAfterOffset(view.current().offset())
                        .build(),
                this);
    }

    @Override
    @SuppressWarnings("CatchingUnchecked") // After any failure the metadata image may be wrong.
    public void onMessage(MetadataUpdate update) {
        messages++;
        try {
            apply(update);
        } catch (RuntimeException e) {
            stop();
            fatal.accept(e);
        }
    }

    private void apply(MetadataUpdate update) {
        switch (update.getUpdateCase()) {
            case SNAPSHOT -> applySnapshotPart(update.getSnapshot());
            case CHANGE -> applyChange(update.getChange());
            case NOT_CONTROLLER, UPDATE_NOT_SET ->
                LOG.warn("The controller sent a metadata update this version does not know;" + " upgrade this broker.");
        }
    }

    private void applySnapshotPart(SnapshotPart part) {
        if (part.getFirst()) {
            snapshot = new ImageBuilder(ClusterImage.EMPTY);
        }
        ImageBuilder builder = snapshot;
        if (builder == null) {
            throw new IllegalStateException("Received part of a metadata snapshot without its first part");
        }
        builder.replay(StoredRecords.read(part.getRecordsList()));
        if (part.getLast()) {
            snapshot = null;
            ClusterImage before = view.current();
            if (part.getOffset() > before.offset()) {
                ClusterImage after = builder.build(part.getOffset(), part.getTerm());
                requireSameHistory(before, after);
                if (part.getRelease() < ReleaseLevels.OF_CONTROLLER) {
                    requireCompatibleBrokers(after);
                }
                LOG.info("Loaded metadata as of offset {}.", part.getOffset());
                view.publish(ImageDelta.between(before, after));
                events.recordMetadataSnapshot(after.offset());
            }
        }
    }

    /** Topics missing from a snapshot are deleted, and a snapshot can arrive before the session is rejected. */
    private static void requireSameHistory(ClusterImage before, ClusterImage after) {
        String known = MetadataHistory.of(before);
        if (!known.isEmpty() && !known.equals(MetadataHistory.of(after))) {
            throw new IllegalStateException("The controllers no longer have metadata history %s. %s"
                    .formatted(known, MetadataHistory.RECOVERY));
        }
    }

    /** A controller of this release admits no others, and soon fences those that ran before all nodes were stopped. */
    private static void requireCompatibleBrokers(ClusterImage image) {
        List<Integer> outdated = image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && broker.level() == ReleaseLevels.NO_LEVEL)
                .map(BrokerImage::id)
                .sorted()
                .toList();
        if (!outdated.isEmpty()) {
            throw new RegistrationRefusedException(
                    "This broker cannot join, because the brokers %s run 0.4.0 or earlier. %s"
                            .formatted(outdated, ReleaseLevels.HOW_TO_UPGRADE));
        }
    }

    private void applyChange(Change change) {
        ClusterImage before = view.current();
        if (change.getOffset() <= before.offset()) {
            return;
        }
        List<MetadataRecord> records = StoredRecords.read(change.getRecordsList());
        ImageBuilder builder = new ImageBuilder(before).replay(records);
        ClusterImage after = builder.build(change.getOffset(), change.getTerm());
        view.addDraining(change.getOffset(), change.getDrainingBrokersList());
        view.publish(builder.delta(after));
        events.recordMetadata(
                MetadataEvents.change(before, after, records, change.getCause(), change.getTimestampMs()));
        if (change.getAwaited()) {
            view.notifyAckRequested();
        }
    }

    @Override
    public void onEnded(String reason) {
        LOG.debug("The metadata stream ended ({}); reconnecting.", reason);
        stream = null;
        shard.schedule(this::open, TimeUnit.MILLISECONDS.toNanos(retryMs));
    }
}
