package io.odradek.broker.quota;

import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaType;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How long clients were told to wait, for those of whom that was asked last. Thread-safe: one lock, which only who must wait takes. */
public final class ThrottleTimes {
    private static final int MAX_ENTITIES = 1_000;

    /**
     * @param user empty where the quota is not by user
     * @param client the same of the client's id
     */
    public record ThrottledEntity(QuotaType quota, String user, String client) {}

    private final LinkedHashMap<ThrottledEntity, Long> nanos = new LinkedHashMap<>();

    synchronized void add(QuotaType quota, ClientQuotaLimits.ClientEntity holder, long waitNanos) {
        ThrottledEntity entity = new ThrottledEntity(quota, name(holder.user()), name(holder.client()));
        nanos.putLast(entity, nanos.getOrDefault(entity, 0L) + waitNanos);
        if (nanos.size() > MAX_ENTITIES) {
            nanos.pollFirstEntry();
        }
    }

    private static String name(@Nullable String given) {
        return given == null ? "" : ConfigKey.displayValue(given);
    }

    public synchronized Map<ThrottledEntity, Long> nanos() {
        return Map.copyOf(nanos);
    }
}
