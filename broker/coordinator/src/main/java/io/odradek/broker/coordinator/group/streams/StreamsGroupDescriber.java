package io.odradek.broker.coordinator.group.streams;

import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue;
import io.odradek.wire.message.StreamsGroupDescribeResponse;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.StreamsGroupDescribeResponse.Endpoint;
import io.odradek.wire.message.StreamsGroupDescribeResponse.KeyValue;
import io.odradek.wire.message.StreamsGroupDescribeResponse.Subtopology;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TaskIds;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TaskOffset;
import io.odradek.wire.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.List;
import java.util.Map;

/** Builds the StreamsGroupDescribe entry of a group. */
final class StreamsGroupDescriber {
    private static final byte NOT_STORED = 1;
    private static final byte AVAILABLE = 3;

    private StreamsGroupDescriber() {}

    static DescribedGroup of(StreamsGroup group, short version, boolean withProcessors, ClusterImage image) {
        var described = DescribedGroup.builder()
                .groupId(group.groupId())
                .groupState(group.stateName())
                .groupEpoch(group.epoch())
                .assignmentEpoch(group.targetEpoch())
                .topology(topology(group.topology(), group.layout(image)))
                .members(group.members().stream()
                        .map(member -> member(member, group.transientState().progressOf(member.id())))
                        .toList());
        if (version >= 1) {
            described.assignorName(StreamsTaskAssignor.NAME);
        }
        if (withProcessors) {
            var stored = group.transientState().description().map(TopologyDescriptions::toDescription);
            described
                    .topologyDescription(stored.orElse(null))
                    .topologyDescriptionStatus(stored.isPresent() ? AVAILABLE : NOT_STORED);
        }
        return described.build();
    }

    private static StreamsGroupDescribeResponse.Topology topology(Topology topology, TaskLayout layout) {
        return new StreamsGroupDescribeResponse.Topology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(part -> new Subtopology(
                                part.subtopologyId(),
                                part.sourceTopics(),
                                part.repartitionSinkTopics(),
                                topics(part.stateChangelogTopics(), layout),
                                topics(part.repartitionSourceTopics(), layout)))
                        .toList());
    }

    private static List<TopicInfo> topics(List<StreamsGroupTopologyValue.TopicInfo> topics, TaskLayout layout) {
        return topics.stream()
                .map(topic -> new TopicInfo(
                        topic.name(),
                        Math.max(topic.partitions(), layout.partitionsOf(topic.name())),
                        topic.replicationFactor(),
                        topic.topicConfigs().stream()
                                .map(it -> new KeyValue(it.key(), it.value()))
                                .toList()))
                .toList();
    }

    private static StreamsGroupDescribeResponse.Member member(StreamsGroupMember member, TaskRestoreProgress progress) {
        var profile = member.metadata();
        var endpoint = profile.userEndpoint();
        return new StreamsGroupDescribeResponse.Member(
                member.id(),
                member.epoch(),
                profile.instanceId(),
                profile.rackId(),
                profile.clientId(),
                profile.clientHost(),
                profile.topologyEpoch(),
                profile.processId(),
                endpoint == null ? null : new Endpoint(endpoint.host(), endpoint.port()),
                profile.clientTags().stream()
                        .map(it -> new KeyValue(it.key(), it.value()))
                        .toList(),
                offsets(progress.offsets()),
                offsets(progress.ends()),
                tasks(member.current().assigned()),
                tasks(member.target()),
                false);
    }

    private static List<TaskOffset> offsets(Map<Task, Long> offsets) {
        return offsets.entrySet().stream()
                .map(it -> new TaskOffset(it.getKey().subtopology(), it.getKey().partition(), it.getValue()))
                .toList();
    }

    private static StreamsGroupDescribeResponse.Assignment tasks(TaskAssignment tasks) {
        return new StreamsGroupDescribeResponse.Assignment(
                tasks.write(TaskRole.ACTIVE, TaskIds::new),
                tasks.write(TaskRole.STANDBY, TaskIds::new),
                tasks.write(TaskRole.WARMUP, TaskIds::new));
    }
}
