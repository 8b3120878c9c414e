package io.odradek.broker.quota;

import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.quota.Limits;
import io.odradek.controller.image.quota.Quota;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How long clients were told to wait, for those of whom that was asked last. Thread-safe: one lock, which only who must wait takes. */
public final class ThrottleTimes {
    private static final int HOLDERS_MAX = 1_000;

    /**
     * @param user empty where the quota is not by user
     * @param client the same of the client's id
     */
    public record Held(Quota quota, String user, String client) {}

    private final LinkedHashMap<Held, Long> nanos = new LinkedHashMap<>();

    synchronized void add(Quota quota, Limits.Holder holder, long waitNanos) {
        Held held = new Held(quota, name(holder.user()), name(holder.client()));
        nanos.putLast(held, nanos.getOrDefault(held, 0L) + waitNanos);
        if (nanos.size() > HOLDERS_MAX) {
            nanos.pollFirstEntry();
        }
    }

    private static String name(@Nullable String given) {
        return given == null ? "" : ConfigKey.shown(given);
    }

    public synchronized Map<Held, Long> nanos() {
        return Map.copyOf(nanos);
    }
}
