package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One member of a consumer group, built from its records. Only {@link ConsumerGroup} changes it. */
final class ConsumerGroupMember {
    private final String id;
    private ConsumerGroupMemberMetadataValue metadata;
    private ConsumerCurrentAssignment current = ConsumerCurrentAssignment.NEW;
    private PartitionSet target = PartitionSet.EMPTY;

    ConsumerGroupMember(String id, ConsumerGroupMemberMetadataValue metadata) {
        this.id = id;
        this.metadata = metadata;
    }

    String id() {
        return id;
    }

    ConsumerGroupMemberMetadataValue metadata() {
        return metadata;
    }

    ConsumerCurrentAssignment current() {
        return current;
    }

    PartitionSet target() {
        return target;
    }

    int epoch() {
        return current.epoch();
    }

    @Nullable
    String instanceId() {
        return metadata.instanceId();
    }

    List<String> topics() {
        return metadata.subscribedTopicNames();
    }

    /** The subscribed regular expression; empty if it has none. */
    String regex() {
        String regex = metadata.subscribedTopicRegex();
        return regex == null ? "" : regex;
    }

    /** Null for a member that uses the consumer protocol. */
    @Nullable
    ClassicMemberMetadata classic() {
        return metadata.classicMemberMetadata();
    }

    boolean isClassic() {
        return metadata.classicMemberMetadata() != null;
    }

    /** The strategy returned to a classic member; it may differ from that of other members. */
    String classicProtocol() {
        @Nullable ClassicMemberMetadata classic = classic();
        return classic == null || classic.supportedProtocols().isEmpty()
                ? ""
                : classic.supportedProtocols().getFirst().name();
    }

    /** The subscription that a classic member sent when it joined. */
    Optional<EmbeddedProtocol.Subscription> classicSubscription() {
        @Nullable ClassicMemberMetadata classic = classic();
        return classic == null ? Optional.empty() : EmbeddedProtocol.subscription(classic.supportedProtocols());
    }

    void setMetadata(ConsumerGroupMemberMetadataValue value) {
        metadata = value;
    }

    void setCurrent(ConsumerCurrentAssignment value) {
        current = value;
    }

    void setTarget(PartitionSet value) {
        target = value;
    }
}
