package io.odradek.controller.server;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.fuzz.FuzzInvariants;
import io.odradek.fuzz.FuzzedParser;
import io.odradek.raft.Entry;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.control.AlterPartitionItem;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.Heartbeat;
import io.odradek.wire.control.IsrMember;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadatalog.MetadataBatch;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.pcollections.TreePVector;

/** Fuzzes the decoding of Raft messages, control-plane messages and metadata records into the controller's types. */
public final class ControlParsers {
    private static final UUID ID = new UUID(1, 2);

    private ControlParsers() {}

    public static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                        "raft-messages",
                        ControlParsers::raftMessages,
                        ControlParsers::raftMessage,
                        InvalidProtocolBufferException.class,
                        IllegalArgumentException.class),
                FuzzedParser.of(
                        "control-messages",
                        ControlParsers::controlMessages,
                        ControlParsers::controlMessage,
                        InvalidProtocolBufferException.class),
                // A record that contradicts the existing metadata stops the node with an IllegalStateException.
                FuzzedParser.of(
                                "metadata-records",
                                ControlParsers::metadata,
                                ControlParsers::replay,
                                InvalidProtocolBufferException.class,
                                IllegalStateException.class)
                        .within(300_000, 500));
    }

    private static List<byte[]> raftMessages() {
        List<RaftStatus.Voter> voters = List.of(new RaftStatus.Voter(1, ID, "localhost", 9093));
        return Stream.of(
                        new RaftMessage.VoteRequest(1, true, 5, 1, false, ID, ID),
                        new RaftMessage.VoteResponse(1, true, true, ID),
                        new RaftMessage.AppendRequest(
                                1, 4, 1, List.of(new Entry(5, 1, Entry.Kind.COMMAND, new byte[] {1})), 4, 9),
                        new RaftMessage.AppendResponse(1, true, 5, 0, 9, ID),
                        new RaftMessage.SnapshotChunk(1, 5, 1, 0, 10, new byte[] {1, 2}, 9, voters),
                        new RaftMessage.SnapshotAck(1, 5, 2, false, 9, ID),
                        new RaftMessage.LeaderIs(1, 1, voters),
                        new RaftMessage.TimeoutNow(1))
                .map(message ->
                        RaftMessageMapper.toProto(1, 2, "cluster", message).toByteArray())
                .toList();
    }

    private static void raftMessage(byte[] input) throws InvalidProtocolBufferException {
        RaftEnvelope envelope = RaftEnvelope.parseFrom(input);
        if (envelope.hasSender()) {
            RaftPeerInfo peer = RaftPeerInfo.of(envelope.getSender());
            FuzzInvariants.assertRoundTrip(peer, RaftPeerInfo.of(peer.toProto()));
        }
        RaftMessage message = RaftMessageMapper.fromProto(envelope);
        RaftEnvelope written =
                RaftMessageMapper.toProto(envelope.getFrom(), envelope.getTo(), envelope.getClusterId(), message);
        FuzzInvariants.assertRoundTrip(
                message.toString(), RaftMessageMapper.fromProto(written).toString());
    }

    /** The first byte selects the message type. */
    private static List<byte[]> controlMessages() {
        return List.of(
                with(
                        0,
                        Register.newBuilder()
                                .setClusterId("cluster")
                                .setBrokerId(1)
                                .setRack("r")
                                .addLogDirs(MetadataRecords.ids(List.of(ID)).getValues(0))
                                .setSessionTimeoutMs(9000)
                                .build()
                                .toByteArray()),
                with(
                        1,
                        Heartbeat.newBuilder()
                                .setBrokerEpoch(5)
                                .setWantFence(true)
                                .build()
                                .toByteArray()),
                with(
                        2,
                        AlterPartitionRequest.newBuilder()
                                .setBrokerId(1)
                                .addPartitions(AlterPartitionItem.newBuilder()
                                        .setPartition(1)
                                        .addNewIsr(IsrMember.newBuilder().setBrokerId(1)))
                                .build()
                                .toByteArray()));
    }

    private static byte[] with(int kind, byte[] message) {
        byte[] all = new byte[1 + message.length];
        all[0] = (byte) kind;
        System.arraycopy(message, 0, all, 1, message.length);
        return all;
    }

    private static void controlMessage(byte[] input) throws InvalidProtocolBufferException {
        if (input.length == 0) {
            return;
        }
        byte[] message = java.util.Arrays.copyOfRange(input, 1, input.length);
        Object _ = switch (input[0]) {
            case 0 -> ControlMessageMapper.registration(Register.parseFrom(message), 1);
            case 1 -> ControlMessageMapper.heartbeat(1, 1, Heartbeat.parseFrom(message));
            default -> ControlMessageMapper.alterPartitions(AlterPartitionRequest.parseFrom(message));
        };
    }

    private static List<byte[]> metadata() {
        PartitionImage partition = new PartitionImage(
                0,
                List.of(1, 2),
                List.of(1),
                List.of(2),
                List.of(),
                List.of(),
                List.of(),
                1,
                3,
                4,
                false,
                List.of(ID, ID));
        BrokerImage broker = new BrokerImage(
                1,
                5,
                ID,
                List.of(new BrokerImage.Endpoint("PLAINTEXT", "localhost", 9092, "PLAINTEXT")),
                "r",
                false,
                false,
                List.of(ID),
                Map.of(ID, 4L),
                List.of("APPEND_SCHEMAS"));
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecords.cluster("cluster"));
        records.add(ImageRecords.feature("metadata.version", 25));
        records.add(ImageRecords.broker(broker));
        records.add(MetadataRecords.served(1, 5, 6));
        records.addAll(ImageRecords.topic(new TopicImage(ID, "orders", TreePVector.singleton(partition))));
        records.add(MetadataRecords.partitionChange(PartitionChangeRecord.newBuilder()
                .setTopicId(io.odradek.controller.image.Uuids.toProto(ID))
                .setIsr(MetadataRecords.ints(List.of(1, 2)))
                .setLeader(2)
                .build()));
        records.add(MetadataRecords.config(ConfigResource.topic("orders"), "retention.ms", "5"));
        records.add(MetadataRecords.config(ConfigResource.group("g"), "consumer.session.timeout.ms", "5"));
        records.add(MetadataRecords.producerIds(1, 5, 1000));
        records.add(io.odradek.controller.image.AccessRecords.quota(
                new AccessImage.QuotaEntity(Map.of("user", "anna", "client-id", "")), "producer_byte_rate", 5.0));
        records.add(io.odradek.controller.image.AccessRecords.acl(
                ID, new AccessImage.Acl(2, "orders", 3, "User:anna", "*", 3, 3)));
        List<byte[]> all = new ArrayList<>();
        all.add(MetadataBatch.newBuilder().addAllRecords(records).build().toByteArray());
        for (MetadataRecord record : records) {
            all.add(MetadataBatch.newBuilder().addRecords(record).build().toByteArray());
        }
        return all;
    }

    private static void replay(byte[] input) throws InvalidProtocolBufferException {
        List<MetadataRecord> records =
                StoredRecords.read(MetadataBatch.parseFrom(input).getRecordsList());
        ImageBuilder builder = new ImageBuilder(ClusterImage.EMPTY).replay(records);
        ClusterImage image = builder.build(1, 1);
        var _ = builder.delta(image);
        image.topics()
                .values()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> partition.replicas().forEach(partition::directory)));
        FuzzInvariants.assertRoundTrip(image, ClusterImage.EMPTY.apply(1, 1, ImageRecords.snapshot(image)));
    }
}
