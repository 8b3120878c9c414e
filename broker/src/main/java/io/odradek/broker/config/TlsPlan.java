package io.odradek.broker.config;

import io.netty.handler.ssl.ClientAuth;
import io.odradek.broker.tls.KeyFile;
import io.odradek.broker.tls.PrincipalRules;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.TlsKeys;
import java.util.Optional;

/** How a broker's listeners encrypt: by their own keys, or by those for all. */
public final class TlsPlan {
    private static final String REQUIRED = "required";
    private static final String REQUESTED = "requested";

    private final BrokerConfig config;
    private final NodePlan plan;

    public TlsPlan(BrokerConfig config, NodePlan plan) {
        this.config = config;
        this.plan = plan;
    }

    /**
     * Empty where the listener does not encrypt.
     *
     * @throws ConfigException when a value cannot be used
     */
    public Optional<TlsSettings> settings(String listener) {
        return encrypts(listener)
                ? Optional.of(settings(
                        listener,
                        switch (config.ofListener(listener, TlsKeys.CLIENT_AUTH)) {
                            case REQUIRED -> ClientAuth.REQUIRE;
                            case REQUESTED -> ClientAuth.OPTIONAL;
                            default -> ClientAuth.NONE;
                        }))
                : Optional.empty();
    }

    /**
     * How controllers are reached; empty where nobody encrypts. To change from one to the other while
     * the cluster runs, a controller that has keys of its own for this listener lets both in.
     *
     * @throws ConfigException when a value cannot be used
     */
    public Optional<ControlPlane> controllers() {
        String listener = plan.controllers();
        boolean encrypts = encrypts(listener);
        boolean hasKeys = plan.controller()
                && (config.ofListener(listener, TlsKeys.KEYSTORE.name()).isPresent()
                        || config.ofListener(listener, TlsKeys.KEYSTORE_KEY.name())
                                .isPresent());
        if (!encrypts && !hasKeys) {
            return Optional.empty();
        }
        boolean mayBePlain = config.ofListener(listener, TlsKeys.CLIENT_AUTH.name())
                .filter(REQUESTED::equalsIgnoreCase)
                .isPresent();
        return Optional.of(new ControlPlane(settings(listener, ClientAuth.REQUIRE), encrypts, !encrypts || mayBePlain));
    }

    /**
     * What the nodes and their controllers encrypt.
     *
     * @param connects whether this node does when it connects; else it only understands who does
     * @param alsoPlain whether controllers let those in, too, who do not
     */
    public record ControlPlane(TlsSettings settings, boolean connects, boolean alsoPlain) {}

    /** Those of the console, which may have its own as a listener of that name. */
    public TlsSettings console() {
        return settings("CONSOLE", ClientAuth.NONE);
    }

    private boolean encrypts(String listener) {
        return plan.protocols().getOrDefault(listener, "").endsWith("SSL");
    }

    private TlsSettings settings(String listener, ClientAuth clientAuth) {
        return new TlsSettings(
                keys(listener),
                config.ofListener(listener, TlsKeys.KEY_PASSWORD),
                new KeyFile(
                        name(listener, TlsKeys.TRUSTSTORE),
                        config.ofListener(listener, TlsKeys.TRUSTSTORE_TYPE),
                        config.ofListener(listener, TlsKeys.TRUSTSTORE),
                        config.ofListener(listener, TlsKeys.TRUSTSTORE_PASSWORD),
                        config.ofListener(listener, TlsKeys.TRUSTSTORE_CERTIFICATES)),
                clientAuth,
                config.ofListener(listener, TlsKeys.PROTOCOLS),
                config.ofListener(listener, TlsKeys.CIPHER_SUITES),
                rules(listener),
                !config.ofListener(listener, TlsKeys.ENDPOINT_CHECK).isEmpty());
    }

    /** In the configuration itself, the key and the certificates stand apart. */
    private KeyFile keys(String listener) {
        String key = config.ofListener(listener, TlsKeys.KEYSTORE_KEY);
        String chain = config.ofListener(listener, TlsKeys.KEYSTORE_CHAIN);
        return new KeyFile(
                name(listener, TlsKeys.KEYSTORE),
                config.ofListener(listener, TlsKeys.KEYSTORE_TYPE),
                config.ofListener(listener, TlsKeys.KEYSTORE),
                config.ofListener(listener, TlsKeys.KEYSTORE_PASSWORD),
                key.isEmpty() && chain.isEmpty() ? "" : key + "\n" + chain);
    }

    private PrincipalRules rules(String listener) {
        try {
            return PrincipalRules.parse(config.ofListener(listener, TlsKeys.PRINCIPAL_RULES));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    "%s cannot be read: %s.".formatted(name(listener, TlsKeys.PRINCIPAL_RULES), e.getMessage()));
        }
    }

    private String name(String listener, ConfigKey<?> key) {
        return config.ofListener(listener, key.name()).isPresent()
                ? ListenerKeys.name(listener, key.name())
                : key.name();
    }
}
