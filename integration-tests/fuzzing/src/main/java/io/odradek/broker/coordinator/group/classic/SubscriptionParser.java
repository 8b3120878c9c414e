package io.odradek.broker.coordinator.group.classic;

import java.nio.ByteBuffer;

/** Exposes the package-private {@link ClassicSubscriptions} parser to the fuzzer. */
public final class SubscriptionParser {
    private SubscriptionParser() {}

    public static void parse(byte[] input) {
        var _ = ClassicSubscriptions.read(ByteBuffer.wrap(input));
    }
}
