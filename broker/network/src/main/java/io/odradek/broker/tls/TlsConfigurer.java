package io.odradek.broker.tls;

import io.netty.handler.ssl.ClientAuth;
import io.odradek.config.NodeKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ListenerPrefixedConfigs;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.TlsKeys;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the TLS settings of each listener from its listener-prefixed {@code ssl.*} keys, falling back to the
 * node-wide ones. Immutable.
 */
public final class TlsConfigurer {
    private static final String REQUIRED = "required";
    private static final String REQUESTED = "requested";
    private static final String NONE = "none";

    private final BrokerConfig config;
    private final NodeTopology plan;
    private final Map<String, String> dynamic;

    public TlsConfigurer(BrokerConfig config, NodeTopology plan) {
        this(config, plan, Map.of());
    }

    private TlsConfigurer(BrokerConfig config, NodeTopology plan, Map<String, String> dynamic) {
        this.config = config;
        this.plan = plan;
        this.dynamic = Map.copyOf(dynamic);
    }

    /** Returns a copy with dynamic listener-prefixed keys that override those of {@code server.properties}. */
    public TlsConfigurer with(Map<String, String> dynamicConfigs) {
        return new TlsConfigurer(config, plan, dynamicConfigs);
    }

    /**
     * Empty if the listener does not use TLS.
     *
     * @throws ConfigException if a value is invalid
     */
    public Optional<TlsSettings> settings(String listener) {
        if (listener.equals(plan.controllerListenerName())) {
            return controllers();
        }
        return encrypts(listener) ? Optional.of(settings(listener, clientAuth(listener), true)) : Optional.empty();
    }

    /**
     * Whether the listener ignores an unprefixed {@code ssl.client.auth} that requests client certificates (KIP-684).
     */
    public boolean ignoresClientAuth(String listener) {
        return protocol(listener).equals("SASL_SSL")
                && !hasListenerValue(listener, TlsKeys.CLIENT_AUTH)
                && !config.get(TlsKeys.CLIENT_AUTH).equals(NONE);
    }

    private ClientAuth clientAuth(String listener) {
        return switch (ignoresClientAuth(listener) ? NONE : value(listener, TlsKeys.CLIENT_AUTH)) {
            case REQUIRED -> ClientAuth.REQUIRE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            default -> ClientAuth.NONE;
        };
    }

    /**
     * A peer of an SSL controller listener can change everything, so it always presents a certificate. A PLAINTEXT one with
     * a keystore of its own also accepts TLS, which is the first step of securing a running cluster.
     */
    private Optional<TlsSettings> controllers() {
        String listener = plan.controllerListenerName();
        return switch (protocol(listener)) {
            case "SSL" -> Optional.of(settings(listener, ClientAuth.REQUIRE, plan.controller()));
            case "SASL_SSL" -> Optional.of(settings(listener, clientAuth(listener), plan.controller()));
            case "PLAINTEXT" ->
                plan.controller() && hasOwnKeystore(listener)
                        ? Optional.of(settings(listener, ClientAuth.REQUIRE, true))
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    /**
     * Whether the controller listener admits peers that have not authenticated.
     *
     * @throws ConfigException when plaintext is allowed on a listener with SASL
     */
    public boolean allowsPlaintextPeers() {
        String listener = plan.controllerListenerName();
        String protocol = protocol(listener);
        boolean allowed = config.get(NodeKeys.CONTROLLER_ALLOWS_PLAINTEXT);
        if (allowed && protocol.startsWith("SASL")) {
            throw new ConfigException("%s is for a controller listener that uses SSL, but %s uses %s: remove the key."
                    .formatted(NodeKeys.CONTROLLER_ALLOWS_PLAINTEXT.name(), listener, protocol));
        }
        return allowed || protocol.equals("PLAINTEXT");
    }

    /**
     * Whether Apache Kafka would request no client certificate at the SSL controller listener, and so treat every peer
     * as ANONYMOUS.
     */
    public boolean controllerPeersAreAnonymous() {
        return protocol(plan.controllerListenerName()).equals("SSL")
                && clientAuth(plan.controllerListenerName()) == ClientAuth.NONE;
    }

    /** What a change of the listener's keystore or truststore must satisfy. */
    public KeyStoreRotationRules keyStoreRotationRules(String listener) {
        return new KeyStoreRotationRules(
                value(listener, TlsKeys.ALLOW_DN_CHANGES),
                value(listener, TlsKeys.ALLOW_SAN_CHANGES),
                listener.equals(plan.interBrokerListener()) || listener.equals(plan.controllerListenerName()));
    }

    /** The web console's settings, which can be overridden as for a listener named CONSOLE. */
    public TlsSettings console() {
        return https("CONSOLE");
    }

    /** The settings of an HTTPS port, which can be overridden as for a listener of this name. */
    public TlsSettings https(String name) {
        return settings(name, ClientAuth.NONE, true);
    }

    /** Whether a keystore is set with the prefix of this listener. */
    public boolean hasOwnKeystore(String listener) {
        return hasListenerValue(listener, TlsKeys.KEYSTORE) || hasListenerValue(listener, TlsKeys.KEYSTORE_KEY);
    }

    public boolean encrypts(String listener) {
        return protocol(listener).endsWith("SSL");
    }

    private String protocol(String listener) {
        return plan.protocols().getOrDefault(listener, "");
    }

    private TlsSettings settings(String listener, ClientAuth clientAuth, boolean accepts) {
        // These values are unused; reading them rejects those that are not supported.
        for (ConfigKey<String> key : List.of(TlsKeys.ENGINE_FACTORY, TlsKeys.SECURITY_PROVIDERS, TlsKeys.KEY_MANAGER)) {
            var _ = value(listener, key);
        }
        return new TlsSettings(
                store(
                        listener,
                        TlsKeys.KEYSTORE,
                        TlsKeys.KEYSTORE_TYPE,
                        TlsKeys.KEYSTORE_PASSWORD,
                        List.of(TlsKeys.KEYSTORE_KEY, TlsKeys.KEYSTORE_CHAIN)),
                value(listener, TlsKeys.KEY_PASSWORD),
                store(
                        listener,
                        TlsKeys.TRUSTSTORE,
                        TlsKeys.TRUSTSTORE_TYPE,
                        TlsKeys.TRUSTSTORE_PASSWORD,
                        List.of(TlsKeys.TRUSTSTORE_CERTIFICATES)),
                clientAuth,
                value(listener, TlsKeys.PROTOCOLS),
                value(listener, TlsKeys.CIPHER_SUITES),
                rules(listener),
                !value(listener, TlsKeys.ENDPOINT_CHECK).isEmpty(),
                new JsseOptions(
                        value(listener, TlsKeys.CONTEXT_PROTOCOL),
                        value(listener, TlsKeys.PROVIDER),
                        value(listener, TlsKeys.TRUST_MANAGER),
                        value(listener, TlsKeys.SECURE_RANDOM)),
                accepts);
    }

    /**
     * A store is a file or inline PEM. If both are set, the more specific one counts.
     *
     * @param inline the keys whose values make up the PEM text
     */
    private KeyStoreSource store(
            String listener,
            ConfigKey<String> location,
            ConfigKey<String> type,
            ConfigKey<String> password,
            List<ConfigKey<String>> inline) {
        ConfigKey<String> text = Collections.max(inline, Comparator.comparingInt(key -> precedence(listener, key)));
        int inlinePrecedence = precedence(listener, text);
        int filePrecedence = precedence(listener, location);
        if (inlinePrecedence > 0 && inlinePrecedence == filePrecedence) {
            throw new ConfigException(
                    "%s and %s are both set: remove one.".formatted(name(listener, location), name(listener, text)));
        }
        if (inlinePrecedence > filePrecedence) {
            String pem = inline.stream().map(key -> value(listener, key)).collect(Collectors.joining("\n"));
            return new KeyStoreSource(name(listener, text), "PEM", "", "", pem);
        }
        return new KeyStoreSource(
                name(listener, location),
                value(listener, type),
                value(listener, location),
                value(listener, password),
                "");
    }

    /** 0 for an empty value, and higher the more specific its source is. */
    private int precedence(String listener, ConfigKey<String> key) {
        if (value(listener, key).isEmpty()) {
            return 0;
        }
        if (dynamic.containsKey(ListenerPrefixedConfigs.name(listener, key.name()))) {
            return 3;
        }
        return hasListenerValue(listener, key) ? 2 : 1;
    }

    private SslPrincipalMapper rules(String listener) {
        try {
            return SslPrincipalMapper.parse(value(listener, TlsKeys.PRINCIPAL_RULES));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    "%s cannot be read: %s.".formatted(name(listener, TlsKeys.PRINCIPAL_RULES), e.getMessage()));
        }
    }

    private <T> T value(String listener, ConfigKey<T> key) {
        String name = ListenerPrefixedConfigs.name(listener, key.name());
        @Nullable String text = dynamic.get(name);
        return text == null ? config.ofListener(listener, key) : key.named(name).parse(text);
    }

    private boolean hasListenerValue(String listener, ConfigKey<?> key) {
        return dynamic.containsKey(ListenerPrefixedConfigs.name(listener, key.name()))
                || config.ofListener(listener, key.name()).isPresent();
    }

    private String name(String listener, ConfigKey<?> key) {
        return hasListenerValue(listener, key) ? ListenerPrefixedConfigs.name(listener, key.name()) : key.name();
    }
}
