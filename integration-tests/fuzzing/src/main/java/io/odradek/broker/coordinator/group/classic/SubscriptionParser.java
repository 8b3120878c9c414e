package io.odradek.broker.coordinator.group.classic;

import java.nio.ByteBuffer;

/** Opens {@link ClassicSubscriptions} to who tests it. */
public final class SubscriptionParser {
    private SubscriptionParser() {}

    public static void parse(byte[] input) {
        var _ = ClassicSubscriptions.read(ByteBuffer.wrap(input));
    }
}
