package io.odradek.broker.coordinator.group.consumer;

import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import java.nio.ByteBuffer;
import java.util.List;

/** Exposes the package-private {@link EmbeddedProtocol} parser to the fuzzer. */
public final class EmbeddedParser {
    private EmbeddedParser() {}

    public static void parse(byte[] input, ClusterImage image) {
        ByteBuffer bytes = ByteBuffer.wrap(input);
        EmbeddedProtocol.subscription(List.of(new ClassicProtocol("range", bytes)))
                .ifPresent(subscription -> subscription.owned(image));
        var assigned = EmbeddedProtocol.assignment(bytes, image);
        var again = EmbeddedProtocol.assignment(EmbeddedProtocol.assignment(assigned, (short) 3, image), image);
        if (!assigned.equals(again)) {
            throw new AssertionError(assigned + " round-trips as " + again);
        }
    }
}
