package io.odradek.controller.state.replica;

import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.topic.DeletedTopicRetention;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** Records what brokers know about a deleted topic: which replicas they have, and how its open transactions ended. */
public final class DeletedTopicReports {
    /** Above this many producers with markers a topic is purged, because its transactions could no longer be ended. */
    private static final int PRODUCERS_MAX = 20_000;

    private DeletedTopicReports() {}

    /** A rejected report is sent again once the broker's metadata has caught up, if it still applies. */
    public static Decision<ApiError> decide(CommandContext context, DeletedTopicReport report) {
        Optional<DeletedTopic> topic = context.image()
                .deletedTopics()
                .retained(Uuids.fromProto(report.getTopicId()))
                .filter(found -> found.deletionOffset() == report.getDeletionOffset());
        if (topic.isEmpty()) {
            return Decision.reply(new ApiError(ErrorCode.UNKNOWN_TOPIC_ID, "The topic was purged or restored."));
        }
        return report.hasMarker() ? marker(context, topic.get(), report) : replicas(context, topic.get(), report);
    }

    private static Decision<ApiError> replicas(CommandContext context, DeletedTopic topic, DeletedTopicReport report) {
        int broker = report.getBrokerId();
        ApiError error = BrokerEpochs.check(context, broker, report.getBrokerEpoch());
        DeletedTopic.RetainedReplicas after = topic.replicasOf(broker)
                .reported(
                        report.getReplicas().getBytes(),
                        Set.copyOf(report.getReplicas().getMissingPartitionsList()),
                        Map.copyOf(report.getReplicas().getPurgedEndOffsetsMap()));
        if (error.code() != ErrorCode.NONE || after.equals(topic.replicas().get(broker))) {
            return Decision.reply(error);
        }
        return Decision.of(List.of(DeletedTopicRecords.replicas(topic.id(), broker, after)), ApiError.NONE)
                .because(
                        report.getDiskPressure()
                                ? CauseCode.DISK_PRESSURE.because("broker " + broker + " needs the disk space")
                                : CauseCode.BROKER_REQUEST.because("reported by broker " + broker));
    }

    /**
     * Only a producer's first outcome after the deletion counts for a partition: its next transaction began later, and
     * wrote to another topic of that name.
     */
    private static Decision<ApiError> marker(CommandContext context, DeletedTopic topic, DeletedTopicReport report) {
        // A leader that has not seen the deletion would accept the producer's next transaction without this marker.
        long deletion = Math.min(topic.deletionOffset(), context.image().offset());
        if (!context.sessions().allBrokersReached(context.image(), deletion, -1)) {
            return Decision.reply(new ApiError(ErrorCode.REQUEST_TIMED_OUT, "A broker has not seen the deletion yet."));
        }
        DeferredMarker.Builder marker =
                report.getMarker().toBuilder().clearPartitions().clearLeaderEpochs();
        for (int partition : new TreeSet<>(report.getMarker().getPartitionsList())) {
            if (partition >= 0
                    && partition < topic.partitions().size()
                    && !topic.hasMarker(report.getProducerId(), partition)) {
                marker.addPartitions(partition)
                        .addLeaderEpochs(topic.partitions().get(partition).leaderEpoch());
            }
        }
        if (marker.getPartitionsCount() == 0) {
            return Decision.reply(ApiError.NONE);
        }
        List<DeferredMarker> markers = new ArrayList<>(topic.markers().getOrDefault(report.getProducerId(), List.of()));
        if (markers.isEmpty() && topic.markers().size() >= PRODUCERS_MAX) {
            return Decision.of(
                            DeletedTopicRetention.remove(context, context.image(), topic, topic.deletedMs(), false),
                            ApiError.NONE)
                    .because(CauseCode.EXPIRED.because("it had over " + PRODUCERS_MAX + " open transactions"));
        }
        markers.add(marker.build());
        return Decision.of(
                        List.of(DeletedTopicRecords.markers(topic.id(), report.getProducerId(), markers)),
                        ApiError.NONE)
                .because(CauseCode.BROKER_REQUEST.because("a transaction has ended"));
    }

    /**
     * Follows a registering broker's exchanged disks, as for the replicas of live topics. The logs of an older copy would
     * look complete; those that a crash may have shortened report that themselves.
     */
    static List<MetadataRecord> onRegistration(
            CommandContext context, BrokerRegistration registration, LogDirReconciliation returned) {
        int broker = registration.brokerId();
        List<MetadataRecord> records = new ArrayList<>();
        for (DeletedTopic topic : context.image().deletedTopics().allRetained()) {
            DeletedTopic.RetainedReplicas known = topic.replicasOf(broker);
            if (known.isLost()) {
                continue;
            }
            Map<UUID, UUID> tracked = new HashMap<>();
            for (PartitionImage partition : topic.partitions()) {
                if (partition.isReplica(broker)) {
                    UUID directory = returned.directory(topic.directory(partition, broker));
                    boolean older = returned.retainedData(broker, directory) == DepartingReplicas.RetainedData.OLDER;
                    tracked.put(partition.directory(broker), older ? PartitionImage.LOST : directory);
                }
            }
            tracked.entrySet().removeIf(entry -> entry.getKey().equals(entry.getValue()));
            boolean stale = !registration.logDirs().containsAll(tracked.values());
            if (stale != known.stale() || !tracked.equals(known.trackedDirs())) {
                records.add(DeletedTopicRecords.replicas(
                        topic.id(),
                        broker,
                        new DeletedTopic.RetainedReplicas(
                                known.bytes(), known.missing(), stale, known.purgedEnds(), tracked)));
            }
        }
        return records;
    }
}
