package io.odradek.controller.state.topic;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.id.ReservedTopics;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.ConfigRules;
import io.odradek.controller.state.config.TieredTopicRules;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ConfigValue;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.RecoveryGeneration;
import io.odradek.wire.plugin.PolicyPlugin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The controller command that creates topics or restores deleted ones, atomically per topic.
 *
 * @param wallMs the time of the request, in epoch milliseconds
 * @param byMirror whether a mirror will copy into them
 */
public record CreateTopics(List<NewTopic> topics, boolean validateOnly, long wallMs, boolean byMirror) {

    public CreateTopics(List<NewTopic> topics, boolean validateOnly, long wallMs) {
        this(topics, validateOnly, wallMs, false);
    }

    /** For a request that restores nothing. */
    public CreateTopics(List<NewTopic> topics, boolean validateOnly) {
        this(topics, validateOnly, 0);
    }

    public static CreateTopics byMirror(List<NewTopic> topics) {
        return new CreateTopics(topics, false, 0, true);
    }

    /**
     * A topic to create.
     *
     * @param partitions -1 for the default, or if {@code assignments} are given
     * @param replicationFactor likewise
     * @param configs a null value is rejected
     */
    public record NewTopic(
            String name,
            int partitions,
            int replicationFactor,
            List<Assignment> assignments,
            Map<String, @Nullable String> configs) {}

    /** Replicas chosen by the caller, the preferred leader first. */
    public record Assignment(int partition, List<Integer> brokers) {}

    /**
     * The outcome for one topic.
     *
     * @param id zero if the topic was not created
     * @param configs the effective configs; empty on error
     */
    public record Result(
            String name, UUID id, ApiError error, int partitions, int replicationFactor, List<ConfigValue> configs) {}

    public Decision<List<Result>> decide(CommandContext context, PolicyVerdicts policies) {
        DraftBatch draftBatch = new DraftBatch(context.image());
        LogDirPlacement logDirPlacement = new LogDirPlacement(context);
        ReplicaPlacement placement = new ReplicaPlacement(context);
        PartitionLimit limit = new PartitionLimit(context);
        TopicNameValidator names = new TopicNameValidator(context.image());
        CreatedTopicConfigs topicConfigs = new CreatedTopicConfigs(context.settings());
        Set<String> seen = new HashSet<>();
        Set<String> duplicates = new HashSet<>();
        topics.stream().map(NewTopic::name).filter(n -> !seen.add(n)).forEach(duplicates::add);
        List<Result> results = new ArrayList<>();
        int partitions = 0;
        for (NewTopic topic : topics) {
            if (duplicates.contains(topic.name())) {
                if (seen.remove(topic.name())) {
                    results.add(failed(
                            topic.name(),
                            new ApiError(
                                    ErrorCode.INVALID_REQUEST,
                                    "Topic '" + topic.name() + "' appears twice in the request.")));
                }
                continue;
            }
            try {
                Result result = create(
                        context,
                        draftBatch,
                        logDirPlacement,
                        placement,
                        limit,
                        names,
                        topicConfigs,
                        policies,
                        topic,
                        ControllerSettings.PARTITIONS_PER_REQUEST_MAX - partitions);
                partitions += result.partitions();
                results.add(result);
            } catch (ItemRejectedException rejection) {
                results.add(failed(topic.name(), rejection.error()));
            }
        }
        return validateOnly ? Decision.reply(results) : Decision.of(draftBatch.records(), results);
    }

    private static Result failed(String name, ApiError error) {
        return new Result(name, Uuids.ZERO, error, -1, -1, List.of());
    }

    private Result create(
            CommandContext context,
            DraftBatch draftBatch,
            LogDirPlacement logDirPlacement,
            ReplicaPlacement placement,
            PartitionLimit limit,
            TopicNameValidator names,
            CreatedTopicConfigs topicConfigs,
            PolicyVerdicts policies,
            NewTopic topic,
            int partitionsLeft)
            throws ItemRejectedException {
        names.validate(topic.name(), draftBatch.image());
        if (RestoreTopic.isRequested(topic)) {
            RestoreTopic restore = new RestoreTopic(context, draftBatch.image(), topic);
            List<PartitionImage> partitions = restore.deleted().partitions();
            // One topic may be larger than a request can create, because partitions can be added.
            if (partitionsLeft < ControllerSettings.PARTITIONS_PER_REQUEST_MAX) {
                checkRequestLimit(partitions.size(), partitionsLeft);
            }
            draftBatch.addAll(restore.records(limit, policies, wallMs));
            names.created(topic.name());
            return new Result(
                    topic.name(),
                    validateOnly ? Uuids.ZERO : restore.deleted().id(),
                    ApiError.NONE,
                    partitions.size(),
                    Reassignments.target(partitions.getFirst()).size(),
                    topicConfigs.of(topic.name(), draftBatch.image()));
        }
        ConfigResource resource = ConfigResource.topic(topic.name());
        Map<String, String> configs = new HashMap<>();
        for (Map.Entry<String, @Nullable String> config : topic.configs().entrySet()) {
            configs.put(
                    config.getKey(), ConfigRules.normalize(ConfigRules.topicKey(config.getKey()), config.getValue()));
        }
        if (TieredTopicRules.isTieredByDefault(context.image(), context.settings(), topic.name())) {
            configs.putIfAbsent(TopicKeys.REMOTE_STORAGE.name(), "true");
        }
        List<MetadataRecord> records =
                new ArrayList<>(ConfigRules.validateTopic(context, draftBatch.image(), topic.name(), configs));
        List<List<Integer>> replicas = replicas(context, placement, topic, configs, partitionsLeft);
        if (!configs.isEmpty()) {
            // As in Apache Kafka, AlterConfigPolicy also covers the configs that a topic is created with.
            policies.check(resource, configs);
        }
        policies.check(forPolicy(topic, replicas, configs));
        // Groups and transactions must work in a cluster that is at the limit.
        if (!CoordinatorTopics.contains(topic.name())) {
            limit.reserve(replicas);
        }
        UUID id = randomId(context.random());
        records.add(MetadataRecords.topic(topic.name(), id));
        List<DeletedTopic> namesakes = context.image().deletedTopics().formerlyNamed(topic.name());
        for (int p = 0; p < replicas.size(); p++) {
            records.add(ImageRecords.partition(
                    id, newPartition(context, logDirPlacement, topic.name(), p, replicas.get(p), namesakes, byMirror)));
        }
        configs.forEach((key, value) -> records.add(MetadataRecords.config(resource, key, value)));
        draftBatch.addAll(records);
        names.created(topic.name());
        return new Result(
                topic.name(),
                validateOnly ? Uuids.ZERO : id,
                ApiError.NONE,
                replicas.size(),
                replicas.getFirst().size(),
                topicConfigs.of(topic.name(), draftBatch.image()));
    }

    /** The request as a policy sees it: with the defaults filled in, or with the caller's assignments. */
    private static PolicyPlugin.NewTopic forPolicy(
            NewTopic topic, List<List<Integer>> replicas, Map<String, String> configs) {
        if (topic.assignments().isEmpty()) {
            return new PolicyPlugin.NewTopic(
                    topic.name(), replicas.size(), (short) replicas.getFirst().size(), null, Map.copyOf(configs));
        }
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        topic.assignments()
                .forEach(assignment -> assignments.put(assignment.partition(), List.copyOf(assignment.brokers())));
        return new PolicyPlugin.NewTopic(topic.name(), null, null, Map.copyOf(assignments), Map.copyOf(configs));
    }

    private static List<List<Integer>> replicas(
            CommandContext context,
            ReplicaPlacement placement,
            NewTopic topic,
            Map<String, String> configs,
            int partitionsLeft)
            throws ItemRejectedException {
        ReplicationRules rules =
                context.configs().replicationRules(topic.name()).overriddenBy(configs);
        if (!topic.assignments().isEmpty()) {
            if (topic.partitions() != -1 || topic.replicationFactor() != -1) {
                throw new ItemRejectedException(
                        ErrorCode.INVALID_REQUEST,
                        "Topic '"
                                + topic.name()
                                + "' has both replica assignments and a number of partitions or a replication factor; leave those at -1.");
            }
            checkRequestLimit(topic.assignments().size(), partitionsLeft);
            List<List<Integer>> assigned = ManualAssignment.validate(context, topic.assignments(), 0);
            RackAssignments.checkNew(context, topic.name(), rules, assigned, ErrorCode.INVALID_REPLICA_ASSIGNMENT);
            return assigned;
        }
        int partitions = topic.partitions() == -1 ? context.settings().numPartitions() : topic.partitions();
        if (partitions < 1) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_PARTITIONS,
                    "Number of partitions must be larger than 0, or -1 for the default; it is " + partitions + ".");
        }
        checkRequestLimit(partitions, partitionsLeft);
        int factor =
                topic.replicationFactor() == -1 ? context.settings().replicationFactor() : topic.replicationFactor();
        return placement.place(topic.name(), List.of(), partitions, factor, rules);
    }

    static void checkRequestLimit(int partitions, int partitionsLeft) throws ItemRejectedException {
        if (partitions > partitionsLeft) {
            throw new ItemRejectedException(
                    ErrorCode.POLICY_VIOLATION,
                    "One request may create at most "
                            + ControllerSettings.PARTITIONS_PER_REQUEST_MAX
                            + " partitions; use several requests.");
        }
    }

    /**
     * A new, empty partition: all its active replicas are in the ISR.
     *
     * @param namesakes the deleted topics that had its topic's name
     * @param byMirror whether it will have the offsets of a mirror's source
     */
    static PartitionImage newPartition(
            CommandContext context,
            LogDirPlacement logDirPlacement,
            String topic,
            int partition,
            List<Integer> replicas,
            List<DeletedTopic> namesakes,
            boolean byMirror) {
        List<Integer> isr = replicas.stream().filter(context::isActive).toList();
        // A restore or recovery may have lost a partition of this name, whose consumers still have their positions.
        int generation = RecoveryGeneration.ofOffset(context.nextOffset());
        long firstOffset = byMirror || ReservedTopics.contains(topic)
                ? 0
                : generation * RecoveryGeneration.RECORD_OFFSETS_PER_GENERATION;
        return new PartitionImage(
                partition,
                replicas,
                isr,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                isr.isEmpty() ? NO_LEADER : isr.getFirst(),
                Math.max(
                        RecoveryGeneration.firstEpoch(generation),
                        DeletedTopicRetention.firstLeaderEpoch(namesakes, partition)),
                0,
                false,
                logDirPlacement.of(replicas),
                0,
                0,
                List.of(),
                List.of(),
                firstOffset,
                firstOffset);
    }

    /** Generates an id as Kafka does: version 4, and not starting with a dash, which tools would parse as an option. */
    private static UUID randomId(RandomGenerator random) {
        while (true) {
            long most = (random.nextLong() & 0xFFFFFFFF_FFFF0FFFL) | 0x4000L;
            long least = (random.nextLong() & 0x3FFFFFFF_FFFFFFFFL) | 0x80000000_00000000L;
            UUID id = new UUID(most, least);
            if (!KafkaUuid.print(id).startsWith("-")) {
                return id;
            }
        }
    }
}
