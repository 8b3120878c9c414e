package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodeNames;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.rights.Authority;
import io.odradek.broker.rights.Followers;
import io.odradek.broker.rights.Guards;
import io.odradek.broker.rights.PluginAuthorizer;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SecurityLevel;
import io.odradek.controller.image.config.AuthorizerKeys;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.Listener;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.SecurityKeys;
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

/** Sets up the authorizer of {@code authorizer.class.name}, before a broker's handlers and on a controller. */
final class Authorization {
    private static final Logger LOG = LoggerFactory.getLogger(Authorization.class);

    private static final String USER = "User:";
    private static final String ANONYMOUS = "ANONYMOUS";

    private Authorization() {}

    /** What this node's controller applies to forwarded requests. Blocks until an authorizer plug-in is ready. */
    static ForwardChecks ofController(BrokerConfig config, NodePlan plan, String clusterId) {
        start(config, plan, clusterId);
        if (config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            return new ForwardChecks(null, config.plugins());
        }
        if (!plan.broker()) {
            warnOfSettings(config);
        }
        String listener = plan.controllerListener().map(Listener::name).orElse("");
        // No forwarded request has a broker's rights.
        Authority.Policy policy = policy(config, _ -> false, "");
        return new ForwardChecks(
                (shard, committed) -> new ControllerAuthorizer(
                        shard,
                        committed,
                        listener,
                        new Authority(policy, mode(config), committed, plugin(config, plan, false))),
                config.plugins());
    }

    /** Checks the settings, and blocks until an authorizer plug-in is ready. Both roles of a node share one instance of it. */
    static void start(BrokerConfig config, NodePlan plan, String clusterId) {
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

    /** @param brokers the users as whom brokers reach each other; empty where their listener does not authenticate */
    static HandlerRegistry of(
            BrokerConfig config,
            NodePlan plan,
            Optional<Predicate<String>> brokers,
            MetadataView metadata,
            HandlerRegistry all) {
        HandlerRegistry handlers = NodeNames.of(config)
                .filter(_ -> brokers.isPresent())
                .map(names -> Followers.around(all, plan.interBrokerListener(), id -> USER + names.of(id)))
                .orElse(all);
        if (config.get(AuthorizerKeys.CLASS_NAME).isEmpty()) {
            return handlers;
        }
        warnOfSettings(config);
        if (brokers.isEmpty() && !config.get(SecurityKeys.SUPER_USERS).contains(USER + ANONYMOUS)) {
            LOG.warn(
                    "The inter-broker listener {} does not authenticate, so brokers recognize each other only by a client id that anyone who sees their traffic can reuse. Use SASL, or SSL with ssl.client.auth=required.",
                    plan.interBrokerListener());
        }
        Authority.Policy policy = policy(
                config,
                principal -> principal.startsWith(USER)
                        && brokers.orElse(ANONYMOUS::equals).test(principal.substring(USER.length())),
                plan.interBrokerListener());
        return Guards.around(
                handlers,
                new Authority(policy, mode(config), metadata::current, plugin(config, plan, true)),
                config.get(ReplicationKeys.AUTO_CREATE_TOPICS));
    }

    /** Logs an error if this broker enforces no ACL in a cluster of an earlier release; {@code image} must be current. */
    static void reportLegacy(BrokerConfig config, ClusterImage image) {
        if (mode(config) == Authority.Mode.ENFORCE_UNLESS_LEGACY && SecurityLevel.isLegacy(image)) {
            LOG.error("This broker has no super.users, {}", SecurityLevel.ACLS_NOT_ENFORCED);
        }
    }

    private static void warnOfSettings(BrokerConfig config) {
        if (mode(config) == Authority.Mode.AUDIT_ONLY) {
            LOG.warn(
                    "authorizer.audit.only is true: this node denies nothing, and every client may change ACLs. The logger 'audit' shows what it would deny.");
        } else if (mode(config) == Authority.Mode.ENFORCE_UNLESS_LEGACY) {
            LOG.warn(
                    "super.users is empty: while ACLs are enforced, only a principal with an ACL for Alter on the cluster can change them. Set super.users=User:NAME to have an administrator.");
        }
    }

    private static Authority.Mode mode(BrokerConfig config) {
        if (config.get(AuthorizerKeys.AUDIT_ONLY)) {
            return Authority.Mode.AUDIT_ONLY;
        }
        return AuthorizerKeys.wasNotEnforced(config.given())
                ? Authority.Mode.ENFORCE_UNLESS_LEGACY
                : Authority.Mode.ENFORCE;
    }

    private static Authority.Policy policy(BrokerConfig config, Predicate<String> brokers, String brokersListener) {
        return new Authority.Policy(
                Set.copyOf(config.get(SecurityKeys.SUPER_USERS)),
                config.get(SecurityKeys.ALLOW_EVERYONE),
                brokers,
                brokersListener);
    }

    private static @Nullable PluginAuthorizer plugin(BrokerConfig config, NodePlan plan, boolean ordered) {
        if (config.get(AuthorizerKeys.CLASS_NAME).equals(AuthorizerKeys.STANDARD)) {
            return null;
        }
        return new PluginAuthorizer(config.plugins().authorizer().orElseThrow(), plan.protocols(), ordered);
    }
}
