package io.odradek.broker.quota;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognizes the {@link BrokerClientIds client ids} of the currently registered brokers. Thread-safe. */
public final class RegisteredClientIds {
    private record Registered(Map<Integer, BrokerImage> from, BrokerClientIds ids) {}

    private volatile @Nullable Registered registered;

    @SuppressWarnings("ReferenceEquality") // The map is replaced when it changes.
    public boolean contains(ClusterImage image, String clientId) {
        Map<Integer, BrokerImage> brokers = image.brokers();
        Registered last = registered;
        if (last == null || last.from != brokers) {
            last = new Registered(brokers, new BrokerClientIds(brokers.values()));
            registered = last;
        }
        return last.ids.contains(clientId);
    }
}
