package io.odradek.testkit.node.security;

import io.odradek.log.dir.InitialUsers;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How a cluster's client listener is secured: with SASL, TLS, both or neither. */
public record ClusterSecurity(
        @Nullable SaslSetup sasl, @Nullable TlsSetup tls) {
    public String protocol() {
        if (sasl == null) {
            return tls == null ? "PLAINTEXT" : "SSL";
        }
        return tls == null ? "SASL_PLAINTEXT" : "SASL_SSL";
    }

    /** The principal of the default client settings; empty if they do not authenticate. */
    public Optional<String> defaultPrincipal() {
        if (sasl != null) {
            return Optional.of("User:" + sasl.firstUser());
        }
        return tls != null && tls.clientAuth() ? Optional.of("User:" + TlsSetup.CLIENT_SUBJECT) : Optional.empty();
    }

    public InitialUsers scramCredentials() {
        return sasl == null ? InitialUsers.NONE : sasl.scramCredentials();
    }

    /** The keys have no listener prefix. */
    public Map<String, String> listenerSettings() {
        Map<String, String> settings = new TreeMap<>();
        if (sasl != null) {
            settings.putAll(sasl.listenerSettings());
        }
        if (tls != null) {
            settings.putAll(tls.listenerSettings());
        }
        return settings;
    }

    /** The settings with which Confluent's serializers authenticate to the schema registry. */
    public Map<String, String> serializerSettings(@Nullable String user) {
        Map<String, String> settings = new TreeMap<>();
        if (sasl != null) {
            String name = user == null ? sasl.firstUser() : user;
            settings.put("basic.auth.credentials.source", "USER_INFO");
            settings.put("basic.auth.user.info", name + ":" + sasl.password(name));
        }
        if (tls != null) {
            tls.clientSettings().forEach((key, value) -> settings.put("schema.registry." + key, value));
        }
        return settings;
    }

    /** @param user null for the first user */
    public Map<String, String> clientSettings(@Nullable String user) {
        Map<String, String> settings = new TreeMap<>();
        if (sasl != null) {
            settings.putAll(sasl.clientSettings(user == null ? sasl.firstUser() : user));
        } else if (user != null) {
            throw new IllegalArgumentException("The cluster has no user '" + user + "', because it does not use SASL.");
        }
        if (tls != null) {
            settings.putAll(tls.clientSettings());
        }
        if (!settings.isEmpty()) {
            settings.put("security.protocol", protocol());
        }
        return settings;
    }
}
