package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import io.odradek.wire.message.ConsumerProtocolAssignment;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The consumer protocol that classic members embed in the opaque fields of JoinGroup and SyncGroup: a 16-bit version,
 * then a subscription or an assignment, by topic name.
 */
final class EmbeddedProtocol {
    /** The protocol type of groups whose members use this format. */
    static final String PROTOCOL_TYPE = "consumer";

    /** One member's subscribed topics and owned partitions. */
    record Subscription(short version, ConsumerProtocolSubscription message) {
        List<String> topics() {
            return ConsumerMemberMetadata.sorted(message.topics(), List.of());
        }

        @Nullable
        String rackId() {
            return message.rackId();
        }

        /** The owned partitions that exist. A version 0 member has revoked all of them. */
        PartitionSet owned(ClusterImage image) {
            PartitionSet.Builder owned = PartitionSet.builder();
            for (var topic : message.ownedPartitions()) {
                add(owned, topic.topic(), topic.partitions(), image);
            }
            return owned.build();
        }
    }

    private EmbeddedProtocol() {}

    /** Decodes the subscription of the member's preferred protocol; empty if it is not in the consumer format. */
    static Optional<Subscription> subscription(List<ClassicProtocol> protocols) {
        return protocols.isEmpty()
                ? Optional.empty()
                : subscription(protocols.getFirst().metadata());
    }

    private static Optional<Subscription> subscription(ByteBuffer metadata) {
        try {
            WireReader in = new WireReader(metadata);
            OptionalInt version = version(in, ConsumerProtocolSubscription.MAX_VERSION);
            if (version.isEmpty()) {
                return Optional.empty();
            }
            short known = (short) version.getAsInt();
            return Optional.of(new Subscription(known, ConsumerProtocolSubscription.read(in, known)));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    /** The partitions of an assignment that exist; none if it cannot be read. */
    static PartitionSet assignment(ByteBuffer bytes, ClusterImage image) {
        PartitionSet.Builder assigned = PartitionSet.builder();
        readAssignment(bytes)
                .ifPresent(read -> read.assignedPartitions()
                        .forEach(topic -> add(assigned, topic.topic(), topic.partitions(), image)));
        return assigned.build();
    }

    /** Whether an assignment holds nothing but partitions, so that a server-side assignor can take over. */
    static boolean isPlainAssignment(ByteBuffer bytes) {
        return !bytes.hasRemaining()
                || readAssignment(bytes)
                        .filter(read ->
                                read.userData() == null || !read.userData().hasRemaining())
                        .isPresent();
    }

    private static Optional<ConsumerProtocolAssignment> readAssignment(ByteBuffer bytes) {
        try {
            WireReader in = new WireReader(bytes);
            OptionalInt version = version(in, ConsumerProtocolAssignment.MAX_VERSION);
            return version.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ConsumerProtocolAssignment.read(in, (short) version.getAsInt()));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    /**
     * @param version the version of the member's subscription, the only one that it is known to read
     */
    static ByteBuffer assignment(PartitionSet assigned, short version, ClusterImage image) {
        List<ConsumerProtocolAssignment.TopicPartition> topics = new ArrayList<>();
        for (UUID id : assigned.topics()) {
            Optional<TopicImage> topic = image.topic(id);
            if (topic.isPresent()) {
                topics.add(new ConsumerProtocolAssignment.TopicPartition(
                        topic.get().name(), assigned.partitions(id)));
            }
        }
        ConsumerProtocolAssignment message = new ConsumerProtocolAssignment(topics, null);
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + message.size(version));
        bytes.putShort(version);
        message.write(new WireWriter(bytes), version);
        return bytes.flip();
    }

    /** A newer version starts with the fields of the newest known one. */
    private static OptionalInt version(WireReader in, short newest) {
        short version = in.int16("version");
        return version < 0 ? OptionalInt.empty() : OptionalInt.of(Math.min(version, newest));
    }

    private static void add(PartitionSet.Builder to, String name, List<Integer> partitions, ClusterImage image) {
        Optional<TopicImage> topic = image.topic(name);
        if (topic.isPresent()) {
            for (int partition : partitions) {
                if (partition >= 0 && partition < topic.get().partitions().size()) {
                    to.add(topic.get().id(), partition);
                }
            }
        }
    }
}
