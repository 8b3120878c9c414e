package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TierSwitch;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Admin operations on the topics of the mixed workload. Each sends one request and then continues, whatever its outcome. */
final class TopicOperations {
    private static final int TIMEOUT_MS = 2_000;
    private static final int PARTITIONS_MAX = 3;

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final MixedPlan plan;
    private final MixedAdmin.Placement placement;

    TopicOperations(MixedClient client, MixedCheckers checkers, MixedPlan plan, MixedAdmin.Placement placement) {
        this.client = client;
        this.checkers = checkers;
        this.plan = plan;
        this.placement = placement;
    }

    /** @param configsSettled no earlier config change can still arrive, so the topic must have exactly the requested configs */
    void create(String name, boolean configsSettled, Runnable then) {
        Map<String, String> configs = new TreeMap<>();
        plan.topicConfigs().forEach((key, values) -> {
            if (!client.oneIn(12)) {
                configs.put(key, client.pick(values));
            }
        });
        if (plan.isTiered()) {
            configs.putAll((client.oneIn(6) ? TierSwitch.OFF : TierSwitch.ON).configs());
        }
        var topic = CreateTopicsRequest.CreatableTopic.builder()
                .name(name)
                .numPartitions(client.oneIn(4) ? 2 : 1)
                .replicationFactor((short) placement.replicasMax())
                .configs(configs.entrySet().stream()
                        .map(entry -> new CreateTopicsRequest.CreatableTopicConfig(entry.getKey(), entry.getValue()))
                        .toList())
                .build();
        var request = CreateTopicsRequest.builder()
                .topics(List.of(topic))
                .timeoutMs(TIMEOUT_MS)
                .build();
        client.send(
                client.anyBroker(),
                request,
                7,
                CreateTopicsResponse.class,
                (response, _) -> {
                    var result = response.topics().getFirst();
                    ClusterImage image = checkers.model().latest();
                    Map<String, String> actual = image.configsOf(ConfigResource.topic(name));
                    if (!TierSwitch.isFeaturePending(result.errorMessage())
                            && client.succeeded(
                                    result.errorCode(),
                                    response,
                                    ErrorCode.TOPIC_ALREADY_EXISTS,
                                    ErrorCode.INVALID_REPLICATION_FACTOR)
                            && configsSettled
                            && image.topic(result.topicId()).isPresent()
                            && !configs.equals(actual)) {
                        throw new Violation(
                                TopicOperations.class,
                                "%s was created with %s and has %s".formatted(name, configs, actual));
                    }
                    then.run();
                },
                then);
    }

    void delete(TopicImage topic, Runnable then) {
        delete(new DeleteTopicsRequest.DeleteTopicState(null, topic.id()), then);
    }

    private void delete(DeleteTopicsRequest.DeleteTopicState topic, Runnable then) {
        var request = DeleteTopicsRequest.builder()
                .topics(List.of(topic))
                .timeoutMs(TIMEOUT_MS)
                .build();
        client.send(
                client.anyBroker(),
                request,
                6,
                DeleteTopicsResponse.class,
                (response, _) -> {
                    client.succeeded(response.responses().getFirst().errorCode(), response);
                    then.run();
                },
                then);
    }

    /** It is refused if the disk faults have left no complete replica, or if a denial has been lifted since the deletion. */
    void restore(DeletedTopic topic, String name, Runnable then) {
        List<ErrorCode> refusals =
                new ArrayList<>(List.of(ErrorCode.TOPIC_ALREADY_EXISTS, ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE));
        if (topic.readers() != null && topic.readers().getDeniedCount() > 0) {
            refusals.add(ErrorCode.POLICY_VIOLATION);
        }
        var from = new CreateTopicsRequest.CreatableTopicConfig(
                UndeleteProtocol.RESTORE_FROM, new DeletedTopicAddress(topic.name(), topic.id()).toString());
        var request = CreateTopicsRequest.builder()
                .topics(List.of(CreateTopicsRequest.CreatableTopic.builder()
                        .name(name)
                        .numPartitions(-1)
                        .replicationFactor((short) -1)
                        .configs(List.of(from))
                        .build()))
                .timeoutMs(TIMEOUT_MS)
                .build();
        client.send(
                client.anyBroker(),
                request,
                7,
                CreateTopicsResponse.class,
                (response, _) -> {
                    client.succeeded(
                            response.topics().getFirst().errorCode(), response, refusals.toArray(ErrorCode[]::new));
                    then.run();
                },
                then);
    }

    void purge(DeletedTopic topic, Runnable then) {
        delete(
                new DeleteTopicsRequest.DeleteTopicState(
                        new DeletedTopicAddress(topic.name(), topic.id()).toString(), Uuids.ZERO),
                then);
    }

    void addPartition(TopicImage topic, Runnable then) {
        int count = topic.partitions().size() + 1;
        if (count > PARTITIONS_MAX) {
            then.run();
            return;
        }
        checkers.shares().addingPartitions(topic.name(), count);
        var request = new CreatePartitionsRequest(
                List.of(new CreatePartitionsRequest.CreatePartitionsTopic(topic.name(), count, null)),
                TIMEOUT_MS,
                false);
        client.send(
                client.anyBroker(),
                request,
                3,
                CreatePartitionsResponse.class,
                (response, _) -> {
                    client.succeeded(
                            response.results().getFirst().errorCode(),
                            response,
                            ErrorCode.INVALID_PARTITIONS,
                            ErrorCode.INVALID_REPLICATION_FACTOR);
                    then.run();
                },
                then);
    }

    /** Deletes up to any record, so also into a batch or an open transaction. */
    void deleteRecords(TopicImage topic, Runnable then) {
        PartitionImage partition = client.pick(topic.partitions());
        List<Long> offsets = checkers.model().retainedOffsets(new PartitionKey(topic.id(), partition.partition()));
        if (offsets.isEmpty() || partition.leader() < 0) {
            then.run();
            return;
        }
        long before = 1 + (client.oneIn(6) ? offsets.getLast() : client.pick(offsets));
        var deletion = checkers.logStarts()
                .deleting(new SimPartition(topic.name(), partition.partition()), before, client.nowMs());
        var target = new DeleteRecordsRequest.DeleteRecordsPartition(partition.partition(), before);
        var request = new DeleteRecordsRequest(
                List.of(new DeleteRecordsRequest.DeleteRecordsTopic(topic.name(), List.of(target))), TIMEOUT_MS);
        client.send(
                partition.leader(),
                request,
                2,
                DeleteRecordsResponse.class,
                (response, trip) -> {
                    var result = response.topics().getFirst().partitions().getFirst();
                    client.succeeded(
                            result.errorCode(), response, ErrorCode.POLICY_VIOLATION, ErrorCode.OFFSET_OUT_OF_RANGE);
                    checkers.logStarts()
                            .responded(deletion, ErrorCode.forCode(result.errorCode()), result.lowWatermark(), trip);
                    then.run();
                },
                then);
    }

    /** Also changes the replication factor: a partition on every broker must lose a replica before it can gain one. */
    void reassign(TopicImage topic, Runnable then) {
        PartitionImage partition = client.pick(topic.partitions());
        int count = partition.replicas().size() == placement.brokers().size()
                ? placement.replicasMin()
                : placement.replicasMax();
        List<Integer> replicas = Stream.generate(() -> client.pick(placement.brokers()))
                .distinct()
                .limit(count)
                .toList();
        boolean cancels = !partition.addingReplicas().isEmpty() && client.oneIn(3);
        var target = new AlterPartitionReassignmentsRequest.ReassignablePartition(
                partition.partition(), cancels ? null : replicas);
        var request = AlterPartitionReassignmentsRequest.builder()
                .timeoutMs(TIMEOUT_MS)
                .allowReplicationFactorChange(true)
                .topics(List.of(
                        new AlterPartitionReassignmentsRequest.ReassignableTopic(topic.name(), List.of(target))))
                .build();
        client.send(
                client.anyBroker(),
                request,
                1,
                AlterPartitionReassignmentsResponse.class,
                (response, _) -> {
                    if (client.succeeded(response.errorCode(), response)) {
                        client.succeeded(
                                response.responses()
                                        .getFirst()
                                        .partitions()
                                        .getFirst()
                                        .errorCode(),
                                response,
                                ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
                                ErrorCode.INVALID_REPLICA_ASSIGNMENT);
                    }
                    then.run();
                },
                then);
    }
}
