package io.odradek.it.authorizer;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** The probe requests for share group and streams group APIs. None of them changes what a later one finds. */
final class ShareAndStreamsProbeRequests {
    private static final String GROUP = ProbeRequests.GROUP;
    private static final List<String> TOPICS = List.of(ProbeRequests.TOPIC, ProbeRequests.HIDDEN);

    private ShareAndStreamsProbeRequests() {}

    static void addTo(Map<String, ApiMessage> all) {
        all.put(
                "ShareGroupHeartbeat",
                new ShareGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody")
                        .setMemberEpoch(5)
                        .setSubscribedTopicNames(List.of(ProbeRequests.TOPIC)));
        all.put(
                "ShareGroupHeartbeat of a hidden topic",
                new ShareGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody")
                        .setMemberEpoch(5)
                        .setSubscribedTopicNames(TOPICS));
        all.put("ShareGroupDescribe", new ShareGroupDescribeRequestData().setGroupIds(List.of(GROUP)));
        String member = Uuid.ONE_UUID.toString();
        all.put(
                "ShareFetch",
                new ShareFetchRequestData()
                        .setGroupId(GROUP)
                        .setMemberId(member)
                        .setShareSessionEpoch(5));
        all.put(
                "ShareAcknowledge",
                new ShareAcknowledgeRequestData()
                        .setGroupId(GROUP)
                        .setMemberId(member)
                        .setShareSessionEpoch(5));
        all.put(
                "DescribeShareGroupOffsets",
                new DescribeShareGroupOffsetsRequestData()
                        .setGroups(
                                List.of(new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                                        .setGroupId(GROUP)
                                        .setTopics(List.of(
                                                new DescribeShareGroupOffsetsRequestData
                                                                .DescribeShareGroupOffsetsRequestTopic()
                                                        .setTopicName(ProbeRequests.HIDDEN)
                                                        .setPartitions(List.of(0)))))));
        all.put("AlterShareGroupOffsets", new AlterShareGroupOffsetsRequestData().setGroupId(GROUP));
        all.put("DeleteShareGroupOffsets", new DeleteShareGroupOffsetsRequestData().setGroupId(GROUP));
        all.put(
                "ReadShareGroupStateSummary",
                new ReadShareGroupStateSummaryRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
                                .setTopicId(Uuid.ONE_UUID)
                                .setPartitions(List.of(new ReadShareGroupStateSummaryRequestData.PartitionData())))));
        all.put(
                "ReadShareGroupState",
                new ReadShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new ReadShareGroupStateRequestData.ReadStateData()
                                .setTopicId(Uuid.ONE_UUID)
                                .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData())))));
        all.put(
                "WriteShareGroupState",
                new WriteShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                                .setTopicId(Uuid.ONE_UUID)
                                .setPartitions(List.of(new WriteShareGroupStateRequestData.PartitionData())))));
        all.put(
                "InitializeShareGroupState",
                new InitializeShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new InitializeShareGroupStateRequestData.InitializeStateData()
                                .setTopicId(Uuid.ONE_UUID)
                                .setPartitions(List.of(new InitializeShareGroupStateRequestData.PartitionData())))));
        all.put(
                "DeleteShareGroupState",
                new DeleteShareGroupStateRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(new DeleteShareGroupStateRequestData.DeleteStateData()
                                .setTopicId(Uuid.ONE_UUID)
                                .setPartitions(List.of(new DeleteShareGroupStateRequestData.PartitionData())))));
        all.put(
                "StreamsGroupHeartbeat",
                new StreamsGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody")
                        .setMemberEpoch(5));
        all.put("StreamsGroupDescribe", new StreamsGroupDescribeRequestData().setGroupIds(List.of(GROUP)));
        all.put(
                "StreamsGroupTopologyDescriptionUpdate",
                new StreamsGroupTopologyDescriptionUpdateRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody"));
    }
}
