package io.odradek.controller.image.quota;

import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/** Resolves the quota that applies to a user and client id. Immutable. */
public final class ClientQuotaLimits {
    private static final String USER = "User:";

    private final Map<QuotaType, Map<ClientEntity, Double>> limitsByQuota = new EnumMap<>(QuotaType.class);

    /**
     * The entity that a quota is configured for, or whose clients share a quota.
     *
     * @param user null for any user; {@link AccessImage#DEFAULT_NAME} for each user without a quota of its own
     * @param client the same for the client id
     */
    public record ClientEntity(
            @Nullable String user, @Nullable String client) {}

    /**
     * A resolved quota.
     *
     * @param sharedBy the clients that share it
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
     * The quota that applies to a client, by Kafka's order of precedence; null if there is none.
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

    private static @Nullable QuotaLimit quotaLimit(
            Map<ClientEntity, Double> limits, ClientEntity configuredFor, ClientEntity sharedBy) {
        @Nullable Double perSecond = limits.get(configuredFor);
        return perSecond == null ? null : new QuotaLimit(perSecond, sharedBy);
    }
}
