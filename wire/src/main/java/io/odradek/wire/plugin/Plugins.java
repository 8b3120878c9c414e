package io.odradek.wire.plugin;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;

/**
 * The plug-ins that a node's static configuration names. Each method is empty where the configuration names no class, or one
 * that is built in. The methods block while they load and configure a plug-in, so they are for the node's start, and throw
 * {@link PluginException} if that fails. Repeated calls return the same plug-in. Thread-safe.
 */
public interface Plugins extends AutoCloseable {
    Plugins NONE = new Plugins() {};

    /** {@code authorizer.class.name}. */
    default Optional<AuthorizerPlugin> authorizer() {
        return Optional.empty();
    }

    /** {@code principal.builder.class}, with or without the prefix of this listener. */
    default Optional<PrincipalBuilderPlugin> principalBuilder(String listener) {
        return Optional.empty();
    }

    /**
     * {@code listener.name.LISTENER.MECHANISM.sasl.server.callback.handler.class}.
     *
     * @param jaas the login modules of this listener and mechanism, which configure the handler
     */
    default Optional<SaslServerPlugin> saslServer(String listener, String mechanism, List<AppConfigurationEntry> jaas) {
        return Optional.empty();
    }

    /**
     * Loads a new plug-in for a mirror's login, at any time. The caller checks that its classes are allowed, and closes it.
     *
     * @param configs the mirror's {@code bootstrap.servers} and {@code sasl.*}, which name the callback handlers
     */
    default SaslClientPlugin saslClient(String mechanism, AppConfigurationEntry jaas, Map<String, String> configs) {
        throw new PluginException("This process does not host plug-ins.");
    }

    /** {@code create.topic.policy.class.name}. */
    default Optional<PolicyPlugin<PolicyPlugin.NewTopic>> createTopicPolicy() {
        return Optional.empty();
    }

    /** {@code alter.config.policy.class.name}. */
    default Optional<PolicyPlugin<PolicyPlugin.ConfigChange>> alterConfigPolicy() {
        return Optional.empty();
    }

    /** Closes the plug-ins, waiting a bounded time. */
    @Override
    default void close() {}
}
