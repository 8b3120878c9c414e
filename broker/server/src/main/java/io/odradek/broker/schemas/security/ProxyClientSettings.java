package io.odradek.broker.schemas.security;

import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.tls.KeyStoreSource;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.common.http.Credentials;
import io.odradek.common.text.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds the properties with which the REST proxy's clients connect to a Kafka listener.
 *
 * @param overrides the contents of {@code rest.proxy.client.config}
 */
record ProxyClientSettings(Map<String, String> overrides) {
    private static final String PROTOCOL = "security.protocol";
    private static final String JAAS = "sasl.jaas.config";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String MODULES = "org.apache.kafka.common.security.";

    /** Whether the operator's settings say how to authenticate, so that no caller's credentials are passed on. */
    boolean hasServiceIdentity() {
        return overrides.containsKey(JAAS)
                || !overrides.getOrDefault(PROTOCOL, "SASL").strip().regionMatches(true, 0, "SASL", 0, 4);
    }

    /** Without SASL credentials, but with the node's certificate if the listener needs one. */
    Map<String, String> of(KafkaListener listener) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", listener.address());
        settings.put(PROTOCOL, listener.protocol());
        @Nullable ListenerTls tls = listener.tls();
        if (tls != null) {
            TlsSettings stores = tls.keys().settings();
            settings.put("ssl.endpoint.identification.algorithm", stores.verifiesHostNames() ? "https" : "");
            addStore(settings, "ssl.truststore.", stores.trust(), "certificates");
            if (listener.requiresCertificate()
                    && addStore(settings, "ssl.keystore.", stores.keys(), "key", "certificate.chain")) {
                if (!stores.keyPassword().isEmpty()) {
                    settings.put("ssl.key.password", stores.keyPassword());
                }
                if (stores.keys().isPem()) {
                    convertLegacyKey(settings, tls);
                }
            }
        }
        settings.putAll(overrides);
        // Brokers create no topics for this id, so it cannot be overridden.
        settings.put("client.id", HttpService.PROXY.clientId());
        return settings;
    }

    private static void convertLegacyKey(Map<String, String> settings, ListenerTls tls) {
        try {
            Pem.convertKeystore(settings, tls.keys().readPemKeystore());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the node's keystore", e);
        }
    }

    Map<String, String> withPassword(KafkaListener listener, Credentials.Basic basic, LoginResult.Accepted login) {
        Map<String, String> settings = of(listener);
        settings.put(MECHANISM, login.mechanism());
        settings.put(
                JAAS,
                "%s%s required username=%s password=%s%s;"
                        .formatted(
                                MODULES,
                                login.mechanism().equals(PlainMechanism.NAME)
                                        ? "plain.PlainLoginModule"
                                        : "scram.ScramLoginModule",
                                quoted(basic.user()),
                                quoted(basic.password()),
                                login.byToken() ? " tokenauth=\"true\"" : ""));
        return settings;
    }

    /** Apache's clients share a login if their JAAS texts are equal, so the text names the identity. */
    Map<String, String> withBearerToken(KafkaListener listener, String key) {
        Map<String, String> settings = of(listener);
        settings.put(MECHANISM, OAuthBearerMechanism.NAME);
        settings.put(
                JAAS, "%soauthbearer.OAuthBearerLoginModule required identity=%s;".formatted(MODULES, quoted(key)));
        return settings;
    }

    /** Returns false if there is no such store, or the operator has set another. */
    private boolean addStore(Map<String, String> settings, String prefix, KeyStoreSource store, String... pemKeys) {
        if (!store.isConfigured() || overrides.keySet().stream().anyMatch(key -> key.startsWith(prefix))) {
            return false;
        }
        settings.put(prefix + "type", store.isPem() ? "PEM" : store.type());
        if (store.location().isEmpty()) {
            // The client picks the blocks that it needs from the text.
            for (String key : pemKeys) {
                settings.put(prefix + key, store.pem());
            }
        } else {
            settings.put(prefix + "location", store.location());
            if (!store.isPem() && !store.password().isEmpty()) {
                settings.put(prefix + "password", store.password());
            }
        }
        return true;
    }

    /** JAAS reads octal escapes. A dollar sign is escaped too, so that no config provider expands a caller's text. */
    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || c == '$') {
                quoted.append("\\%03o".formatted((int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    /** Omits the settings, which may contain secrets. */
    @Override
    public String toString() {
        return "ProxyClientSettings";
    }
}
