package io.odradek.controller.server;

import static io.odradek.controller.image.Uuids.fromProto;
import static io.odradek.controller.image.Uuids.toProto;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ReplicaReport;
import io.odradek.controller.image.ServedOffsetCodec;
import io.odradek.controller.state.ProducerIds;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.controller.state.replica.AlterPartitions;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.wire.control.AllocateProducerIdsResponse;
import io.odradek.wire.control.AlterPartitionItem;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.AlterPartitionResult;
import io.odradek.wire.control.IsrMember;
import io.odradek.wire.control.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Converts between the protobuf messages of control.proto and the controller's commands. */
final class ControlMessageMapper {
    private ControlMessageMapper() {}

    static BrokerRegistration registration(Register register, long stream) {
        return new BrokerRegistration(
                register.getClusterId(),
                register.getBrokerId(),
                fromProto(register.getIncarnationId()),
                register.getEndpointsList().stream()
                        .map(e -> new BrokerImage.Endpoint(
                                e.getListener(), e.getHost(), e.getPort(), e.getSecurityProtocol()))
                        .toList(),
                register.getRack(),
                fromProto(register.getLogDirsList()),
                sessionTimeouts(register),
                register.getPreviousBrokerEpoch(),
                register.getUncleanShutdown(),
                fromProto(register.getUncleanLogDirsList()),
                ServedOffsetCodec.fromProto(register.getServedList()),
                register.getFeaturesList(),
                stream);
    }

    private static BrokerSessionTimeouts sessionTimeouts(Register register) {
        long sessionMs = register.getSessionTimeoutMs();
        long suspectMs = register.getSuspectTimeoutMs();
        return new BrokerSessionTimeouts(sessionMs, suspectMs > 0 ? suspectMs : sessionMs);
    }

    static BrokerHeartbeat heartbeat(int brokerId, long stream, io.odradek.wire.control.Heartbeat heartbeat) {
        return new BrokerHeartbeat(
                brokerId,
                stream,
                heartbeat.getBrokerEpoch(),
                heartbeat.getMetadataOffset(),
                heartbeat.getWantFence(),
                heartbeat.getWantShutdown(),
                fromProto(heartbeat.getOfflineLogDirsList()),
                heartbeat.getServedOffset(),
                Set.copyOf(fromProto(heartbeat.getCordonedLogDirsList())),
                heartbeat.getReplicaReports().getReportsList().stream()
                        .map(ReplicaReport::fromProto)
                        .toList(),
                heartbeat.getReplicaReports().getOpeningLogs());
    }

    static AlterPartitions alterPartitions(AlterPartitionRequest request) {
        List<AlterPartitions.Item> items = new ArrayList<>(request.getPartitionsCount());
        for (AlterPartitionItem item : request.getPartitionsList()) {
            List<AlterPartitions.Member> isr = new ArrayList<>(item.getNewIsrCount());
            for (IsrMember member : item.getNewIsrList()) {
                isr.add(new AlterPartitions.Member(member.getBrokerId(), member.getBrokerEpoch()));
            }
            items.add(new AlterPartitions.Item(
                    fromProto(item.getTopicId()),
                    item.getPartition(),
                    item.getLeaderEpoch(),
                    item.getPartitionEpoch(),
                    isr,
                    item.getLeaderRecoveryState() != 0,
                    item.getDeletedBefore()));
        }
        return new AlterPartitions(request.getBrokerId(), request.getBrokerEpoch(), items);
    }

    static AlterPartitionResponse alterPartitions(AlterPartitions.Reply reply) {
        AlterPartitionResponse.Builder response = AlterPartitionResponse.newBuilder()
                .setErrorCode(reply.error().code().code());
        for (AlterPartitions.Result result : reply.partitions()) {
            response.addPartitions(AlterPartitionResult.newBuilder()
                    .setTopicId(toProto(result.topicId()))
                    .setPartition(result.partition())
                    .setErrorCode(result.error().code().code())
                    .setLeader(result.state().leader())
                    .setLeaderEpoch(result.state().leaderEpoch())
                    .addAllIsr(result.state().isr())
                    .setHasEligibleReplicas(
                            !result.state().eligibleLeaderReplicas().isEmpty())
                    .setPartitionEpoch(result.state().partitionEpoch())
                    .setLeaderRecoveryState(result.state().recovering() ? 1 : 0));
        }
        return response.build();
    }

    static AllocateProducerIdsResponse producerIds(ProducerIds.Reply reply) {
        return AllocateProducerIdsResponse.newBuilder()
                .setErrorCode(reply.error().code().code())
                .setFirstProducerId(reply.firstProducerId())
                .setCount(reply.count())
                .build();
    }

    /** Parses a cached response. */
    static AllocateProducerIdsResponse producerIds(ByteString cached) {
        try {
            return AllocateProducerIdsResponse.parseFrom(cached);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("Failed to parse a cached AllocateProducerIds response", e);
        }
    }
}
