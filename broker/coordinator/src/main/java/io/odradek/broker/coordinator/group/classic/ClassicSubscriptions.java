package io.odradek.broker.coordinator.group.classic;

import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The topics that the members of a classic group subscribe to. Consumers list them in their protocol metadata; for
 * other protocol types they are unknown.
 *
 * @param topics empty if they are unknown, so that any topic may be subscribed
 */
record ClassicSubscriptions(Optional<Set<String>> topics) {
    private static final ClassicSubscriptions ANY = new ClassicSubscriptions(Optional.empty());

    static ClassicSubscriptions of(String protocolType, Collection<ClassicMember> members) {
        if (!protocolType.equals(ClassicGroup.CONSUMER)) {
            return ANY;
        }
        Set<String> topics = new HashSet<>();
        for (ClassicMember member : members) {
            for (ClassicMember.Protocol protocol : member.protocols()) {
                Optional<Set<String>> read = read(protocol.metadata());
                if (read.isEmpty()) {
                    return ANY;
                }
                topics.addAll(read.get());
            }
        }
        return new ClassicSubscriptions(Optional.of(topics));
    }

    /** The topics of one subscription; empty if it cannot be read. */
    static Optional<Set<String>> read(ByteBuffer metadata) {
        try {
            WireReader in = new WireReader(metadata);
            short version = in.int16("ConsumerProtocolSubscription.version");
            if (version < ConsumerProtocolSubscription.MIN_VERSION) {
                return Optional.empty();
            }
            // A newer version starts with the fields of the known ones.
            short known = (short) Math.min(version, ConsumerProtocolSubscription.MAX_VERSION);
            return Optional.of(
                    Set.copyOf(ConsumerProtocolSubscription.read(in, known).topics()));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    boolean mayContain(String topic) {
        return topics.isEmpty() || topics.get().contains(topic);
    }
}
