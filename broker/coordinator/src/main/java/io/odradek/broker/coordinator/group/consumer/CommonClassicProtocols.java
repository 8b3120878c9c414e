package io.odradek.broker.coordinator.group.consumer;

import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the assignment strategies that all classic members of a consumer group support. */
final class CommonClassicProtocols {
    private CommonClassicProtocols() {}

    /** The first of {@code protocols} that all other members support too. */
    static Optional<String> common(List<ClassicProtocol> protocols, Collection<ConsumerGroupMember> others) {
        return protocols.stream()
                .map(ClassicProtocol::name)
                .filter(name -> others.stream().allMatch(member -> find(member, name) != null))
                .findFirst();
    }

    /** Null if the member does not support the protocol. */
    static @Nullable ClassicProtocol find(ConsumerGroupMember member, String name) {
        @Nullable ClassicMemberMetadata classic = member.classic();
        if (classic != null) {
            for (ClassicProtocol protocol : classic.supportedProtocols()) {
                if (protocol.name().equals(name)) {
                    return protocol;
                }
            }
        }
        return null;
    }
}
