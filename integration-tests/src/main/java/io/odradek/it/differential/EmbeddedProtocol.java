package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.utils.Utils;

/** The subscriptions and assignments that consumers put into the opaque fields of the classic protocol. */
final class EmbeddedProtocol {
    private EmbeddedProtocol() {}

    static byte[] subscription(List<String> topics, List<TopicPartition> owned, int version) {
        return Utils.toArray(
                ConsumerProtocol.serializeSubscription(new Subscription(topics, null, owned), (short) version));
    }

    /** @param userDataBytes negative for null */
    static byte[] assignment(List<TopicPartition> partitions, int userDataBytes) {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(
                new Assignment(partitions, userDataBytes < 0 ? null : ByteBuffer.allocate(userDataBytes))));
    }

    static Struct readAssignment(byte[] bytes) {
        try {
            Assignment assignment = ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(bytes));
            return struct(
                    "version",
                    ByteBuffer.wrap(bytes).getShort(),
                    "userData",
                    Utils.toNullableArray(assignment.userData()),
                    "partitions",
                    assignment.partitions().stream()
                            .map(it -> struct("topic", it.topic(), "partition", it.partition()))
                            .toList());
        } catch (SchemaException e) {
            return struct("malformed", bytes);
        }
    }

    static List<String> subscribedTopics(byte[] subscription) {
        return ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(subscription))
                .topics();
    }
}
