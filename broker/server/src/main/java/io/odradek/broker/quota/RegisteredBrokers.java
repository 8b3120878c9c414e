package io.odradek.broker.quota;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.frame.BrokerTokens;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes the requests of registered brokers, also on a listener that they share with unauthenticated clients. Thread-safe. */
public final class RegisteredBrokers {
    private record Tokens(Map<Integer, BrokerImage> from, Set<UUID> all) {}

    private volatile Tokens tokens = new Tokens(Map.of(), Set.of());

    @SuppressWarnings("ReferenceEquality") // The map is replaced when it changes.
    public boolean contains(ClusterImage image, @Nullable UUID token) {
        if (token == null) {
            return false;
        }
        Tokens last = tokens;
        if (last.from != image.brokers()) {
            last = new Tokens(
                    image.brokers(),
                    image.brokers().values().stream()
                            .filter(broker -> !broker.isAwaitedFromImport())
                            .map(broker -> BrokerTokens.of(broker.incarnationId()))
                            .collect(Collectors.toUnmodifiableSet()));
            tokens = last;
        }
        return last.all.contains(token);
    }
}
