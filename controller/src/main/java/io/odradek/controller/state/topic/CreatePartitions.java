package io.odradek.controller.state.topic;

import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The controller command that adds partitions to topics. */
public record CreatePartitions(List<Item> topics, boolean validateOnly) {

    /**
     * The change to one topic.
     *
     * @param count the new total number of partitions
     * @param assignments the replicas of each new partition; empty for automatic placement
     */
    public record Item(String topic, int count, List<List<Integer>> assignments) {}

    public record Result(String topic, ApiError error) {}

    public Decision<List<Result>> decide(CommandContext context) {
        return decide(context, false);
    }

    /** @param byMirror only its mirror may add partitions to a mirror topic */
    public Decision<List<Result>> decide(CommandContext context, boolean byMirror) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        LogDirPlacement logDirPlacement = new LogDirPlacement(context);
        ReplicaPlacement placement = new ReplicaPlacement(context);
        PartitionLimit limit = new PartitionLimit(context);
        Set<String> seen = new HashSet<>();
        List<Result> results = new ArrayList<>();
        int partitionsLeft = ControllerSettings.PARTITIONS_PER_REQUEST_MAX;
        for (Item item : topics) {
            try {
                if (!seen.add(item.topic())) {
                    throw new ItemRejectedException(
                            ErrorCode.INVALID_REQUEST, "Topic '" + item.topic() + "' appears twice in the request.");
                }
                if (!byMirror) {
                    ReadOnlyTopics.requireWritable(context.image(), item.topic(), "add partitions at its source");
                }
                partitionsLeft -= add(context, draftBatch, logDirPlacement, placement, limit, item, partitionsLeft);
                results.add(new Result(item.topic(), ApiError.NONE));
            } catch (ItemRejectedException rejection) {
                results.add(new Result(item.topic(), rejection.error()));
            }
        }
        return validateOnly ? Decision.reply(results) : Decision.of(draftBatch.records(), results);
    }

    private static int add(
            CommandContext context,
            DraftBatch draftBatch,
            LogDirPlacement logDirPlacement,
            ReplicaPlacement placement,
            PartitionLimit limit,
            Item item,
            int partitionsLeft)
            throws ItemRejectedException {
        TopicImage topic = draftBatch
                .image()
                .topic(item.topic())
                .orElseThrow(() -> new ItemRejectedException(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic '" + item.topic() + "' does not exist."));
        int existing = topic.partitions().size();
        int added = item.count() - existing;
        if (added <= 0) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_PARTITIONS,
                    "The topic %s currently has %d partition(s); %d would not be an increase."
                            .formatted(topic.name(), existing, item.count()));
        }
        CreateTopics.checkRequestLimit(added, partitionsLeft);
        int factor = Reassignments.target(topic.partitions().get(0)).size();
        ReplicationRules rules = context.configs().replicationRules(topic.name());
        List<List<Integer>> replicas = item.assignments().isEmpty()
                ? placement.place(topic.name(), topic.partitions(), added, factor, rules)
                : manual(context, item, existing, added, factor, rules);
        limit.reserve(replicas);
        List<MetadataRecord> records = new ArrayList<>();
        List<DeletedTopic> namesakes = context.image().deletedTopics().formerlyNamed(topic.name());
        for (int i = 0; i < added; i++) {
            records.add(ImageRecords.partition(
                    topic.id(),
                    CreateTopics.newPartition(
                            context,
                            logDirPlacement,
                            topic.name(),
                            existing + i,
                            replicas.get(i),
                            namesakes,
                            context.image().mirrors().readOnly(topic.id()) != null)));
        }
        draftBatch.addAll(records);
        return added;
    }

    private static List<List<Integer>> manual(
            CommandContext context, Item item, int existing, int added, int factor, ReplicationRules rules)
            throws ItemRejectedException {
        if (item.assignments().size() != added) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "The request adds %d partition(s), but has %d assignment(s)."
                            .formatted(added, item.assignments().size()));
        }
        for (int i = 0; i < added; i++) {
            List<Integer> brokers = item.assignments().get(i);
            ManualAssignment.validate(context, existing + i, brokers);
            if (brokers.size() != factor) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "Partition %d is assigned to %d broker(s), but the topic's replication factor is %d."
                                .formatted(existing + i, brokers.size(), factor));
            }
        }
        RackAssignments.checkNew(
                context, item.topic(), rules, item.assignments(), ErrorCode.INVALID_REPLICA_ASSIGNMENT);
        return item.assignments();
    }
}
