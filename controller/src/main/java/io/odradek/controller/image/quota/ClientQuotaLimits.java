package io.odradek.controller.image.quota;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/** What each client may take in a second. Immutable. */
public final class ClientQuotaLimits {
    private static final String USER = "User:";

    private final Map<QuotaType, Map<ClientEntity, Double>> limitsByQuota = new EnumMap<>(QuotaType.class);

    /**
     * Whom a limit was set for, or who share one.
     *
     * @param user null: whichever; {@link AccessImage#DEFAULT_NAME}: each that has no limit of its own
     * @param client the same of the client's id
     */
    public record ClientEntity(@Nullable String user, @Nullable String client) {}

    /**
     * @param sharedBy who share it
     */
    public record QuotaLimit(double perSecond, ClientEntity sharedBy) {}

    public ClientQuotaLimits(PMap<QuotaEntity, PMap<String, Double>> quotas) {
        quotas.forEach((entity, values) -> {
            ClientEntity sharedBy =
                    new ClientEntity(entity.parts().get("user"), entity.parts().get("client-id"));
            for (QuotaType quota : QuotaType.values()) {
                @Nullable Double value = values.get(quota.key());
                if (value != null && !entity.parts().containsKey("ip")) {
                    limitsByQuota.computeIfAbsent(quota, _ -> new HashMap<>()).put(sharedBy, value);
                }
            }
        });
    }

    public boolean isEmpty() {
        return limitsByQuota.isEmpty();
    }

    /**
     * The one that counts for a client; null where none does. Of several the first of Kafka's order.
     *
     * @param principal such as {@code User:anna}
     */
    public @Nullable QuotaLimit find(QuotaType quota, String principal, String client) {
        @Nullable Map<ClientEntity, Double> limits = limitsByQuota.get(quota);
        if (limits == null) {
            return null;
        }
        String user = principal.startsWith(USER) ? principal.substring(USER.length()) : principal;
        String defaultName = AccessImage.DEFAULT_NAME;
        @Nullable QuotaLimit found = null;
        for (@Nullable String name : new @Nullable String[] {user, defaultName, null}) {
            @Nullable String sharedUser = name == null ? null : user;
            if (found == null) {
                found = quotaLimit(limits, new ClientEntity(name, client), new ClientEntity(sharedUser, client));
            }
            if (found == null) {
                found = quotaLimit(limits, new ClientEntity(name, defaultName), new ClientEntity(sharedUser, client));
            }
            if (found == null && name != null) {
                found = quotaLimit(limits, new ClientEntity(name, null), new ClientEntity(sharedUser, null));
            }
        }
        return found;
    }

    private static @Nullable QuotaLimit quotaLimit(Map<ClientEntity, Double> limits, ClientEntity configuredFor, ClientEntity sharedBy) {
        @Nullable Double perSecond = limits.get(configuredFor);
        return perSecond == null ? null : new QuotaLimit(perSecond, sharedBy);
    }
}
