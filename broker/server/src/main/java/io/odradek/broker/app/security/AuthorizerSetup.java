package io.odradek.broker.app.security;

import io.odradek.broker.authorizer.ApiGuards;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.PluginAuthorizer;
import io.odradek.broker.authorizer.ReplicaFetchGuard;
import io.odradek.broker.authorizer.http.HttpAuthorizer;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.config.Listener;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.ShareKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodePrincipals;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.wire.plugin.AuthorizerPlugin;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up the authorizer of {@code authorizer.class.name}, both in front of a broker's request handlers and on a
 * controller.
 */
public final class AuthorizerSetup {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorizerSetup.class);

    private static final String USER = "User:";
    private static final String ANONYMOUS = "ANONYMOUS";

    private AuthorizerSetup() {}

    /**
     * Returns the checks that this node's controller applies to forwarded requests. Blocks until an authorizer plug-in
     * is ready.
     */
    public static ForwardChecks forController(BrokerConfig config, NodeTopology plan, String clusterId) {
        start(config, plan, clusterId);
        if (config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            return new ForwardChecks(null, config.plugins());
        }
        if (!plan.broker()) {
            warnAboutSettings(config);
        }
        String listener = plan.controllerListener().map(Listener::name).orElse("");
        // A forwarded request never has a broker's permissions.
        Authorizer.Policy policy = policy(config, _ -> false, "");
        return new ForwardChecks(
                (shard, committed) -> new ControllerAuthorizer(
                        shard, listener, new Authorizer(policy, mode(config), committed, plugin(config, plan, false))),
                config.plugins());
    }

    /** Wraps the Kafka handlers of the controller listener in authorization checks. Its clients are never brokers. */
    static HandlerRegistry forControllerListener(
            BrokerConfig config, NodeTopology plan, MetadataView metadata, HandlerRegistry handlers) {
        if (config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            return handlers;
        }
        return ApiGuards.aroundController(
                handlers,
                new Authorizer(
                        policy(config, _ -> false, ""), mode(config), metadata::current, plugin(config, plan, false)));
    }

    /** The authorizer of the HTTP listeners, whose callers are never brokers; null without one. */
    public static @Nullable HttpAuthorizer forHttp(BrokerConfig config, NodeTopology plan, MetadataView metadata) {
        return config.get(AuthorizerKeys.CLASS_NAME).isEmpty()
                ? null
                : new HttpAuthorizer(new Authorizer(
                        policy(config, _ -> false, ""), mode(config), metadata::current, plugin(config, plan, false)));
    }

    /** Checks the settings, and blocks until an authorizer plug-in is ready. Both roles of a node share one instance of it. */
    public static void start(BrokerConfig config, NodeTopology plan, String clusterId) {
        if (config.get(AuthorizerKeys.AUDIT_ONLY)
                && config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            throw new ConfigException("%s is true, but there is no authorizer whose denials could be logged. Set %s=%s."
                    .formatted(
                            AuthorizerKeys.AUDIT_ONLY.name(),
                            AuthorizerKeys.CLASS_NAME.name(),
                            AuthorizerKeys.STANDARD));
        }
        List<AuthorizerPlugin.Endpoint> endpoints = Stream.concat(
                        plan.listeners().stream(), plan.controllerListener().stream())
                .map(listener -> new AuthorizerPlugin.Endpoint(
                        listener.name(),
                        plan.protocols().getOrDefault(listener.name(), "PLAINTEXT"),
                        listener.address().host(),
                        listener.address().port()))
                .toList();
        config.plugins()
                .authorizer()
                .ifPresent(plugin -> plugin.start(clusterId, plan.nodeId(), endpoints, plan.interBrokerListener()));
    }

    /**
     * Wraps the broker's handlers in authorization checks.
     *
     * @param isBroker tests whether a user is an inter-broker principal; empty if the inter-broker listener does
     *     not authenticate
     */
    public static HandlerRegistry forBroker(
            BrokerConfig config,
            NodeTopology plan,
            Optional<Predicate<String>> isBroker,
            MetadataView metadata,
            HandlerRegistry all) {
        HandlerRegistry handlers = NodePrincipals.of(config)
                .filter(_ -> isBroker.isPresent())
                .map(names -> ReplicaFetchGuard.around(all, plan.interBrokerListener(), id -> USER + names.of(id)))
                .orElse(all);
        if (config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            return handlers;
        }
        warnAboutSettings(config);
        if (isBroker.isEmpty() && !config.get(SecurityKeys.SUPER_USERS).contains(USER + ANONYMOUS)) {
            LOG.warn(
                    "The inter-broker listener {} does not authenticate, so brokers recognize each other only by a client id that anyone who sees their traffic can reuse. Use SASL, or SSL with ssl.client.auth=required.",
                    plan.interBrokerListener());
        }
        Authorizer.Policy policy = policy(
                config,
                principal -> principal.startsWith(USER)
                        && isBroker.orElse(ANONYMOUS::equals).test(principal.substring(USER.length())),
                plan.interBrokerListener());
        return ApiGuards.around(
                handlers,
                new Authorizer(policy, mode(config), metadata::current, plugin(config, plan, true)),
                config.get(ReplicationKeys.AUTO_CREATE_TOPICS));
    }

    private static void warnAboutSettings(BrokerConfig config) {
        if (mode(config) == Authorizer.Mode.AUDIT_ONLY) {
            LOG.warn(
                    "authorizer.audit.only is true: this node denies nothing, and every client may change ACLs. The logger 'audit' shows what it would deny.");
        } else if (AuthorizerKeys.hasNoAdministrator(config.given())) {
            LOG.warn(
                    "super.users is empty, so only a principal with an ACL for Alter on the cluster can change ACLs. Set super.users=User:NAME to have an administrator.");
        }
    }

    private static Authorizer.Mode mode(BrokerConfig config) {
        return config.get(AuthorizerKeys.AUDIT_ONLY) ? Authorizer.Mode.AUDIT_ONLY : Authorizer.Mode.ENFORCE;
    }

    private static Authorizer.Policy policy(
            BrokerConfig config, Predicate<String> isBroker, String interBrokerListener) {
        return new Authorizer.Policy(
                Set.copyOf(config.get(SecurityKeys.SUPER_USERS)),
                config.get(SecurityKeys.ALLOW_EVERYONE),
                isBroker,
                interBrokerListener);
    }

    private static @Nullable PluginAuthorizer plugin(BrokerConfig config, NodeTopology plan, boolean ordered) {
        if (config.get(AuthorizerKeys.CLASS_NAME).equals(AuthorizerKeys.STANDARD)) {
            return null;
        }
        return new PluginAuthorizer(
                config.plugins().authorizer().orElseThrow(),
                plan.protocols(),
                ordered,
                config.get(ShareKeys.SESSIONS_MAX));
    }
}
