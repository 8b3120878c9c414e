package io.odradek.broker.app.security;

import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodePrincipals;
import io.odradek.config.node.NodeTopology;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The principals with which brokers authenticate at the inter-broker listener.
 *
 * @param login null unless the inter-broker listener uses SASL
 */
public record InterBrokerIdentity(
        BrokerConfig config,
        NodeTopology plan,
        NodeTls tls,
        @Nullable SaslLogin login) {
    private static final Logger LOG = LoggerFactory.getLogger(InterBrokerIdentity.class);

    /** Tests whether a user is an inter-broker principal; empty if the inter-broker listener does not authenticate. */
    public Optional<Predicate<String>> isBroker() {
        Optional<NodePrincipals> names = NodePrincipals.of(config);
        return isOwnUser()
                .map(fallback ->
                        names.<Predicate<String>>map(all -> all::isNode).orElse(fallback));
    }

    /**
     * Checks that the other brokers will let this one follow them. A node that is its own quorum may have no others, so it
     * only gets a warning.
     *
     * @throws ConfigException if it authenticates as another user than {@code node.principal} demands
     */
    public void check() {
        Optional<String> expected = NodePrincipals.of(config).map(names -> names.of(plan.nodeId()));
        boolean known = (login == null || login.hasFixedUser())
                && config.plugins().principalBuilder(plan.interBrokerListener()).isEmpty();
        if (expected.isEmpty() || !known || isOwnUser().orElse(_ -> true).test(expected.get())) {
            return;
        }
        String problem =
                ("node.principal requires this broker to authenticate as User:%s at the inter-broker listener %s,"
                                + " but its %s, so it cannot replicate: correct that, or remove node.principal.")
                        .formatted(
                                expected.get(),
                                plan.interBrokerListener(),
                                login == null ? "certificate has another principal" : "SASL user is " + login.user());
        if (!plan.controller() || plan.voters().size() > 1 || plan.bootstrap().size() > 1) {
            throw new ConfigException(problem);
        }
        LOG.warn(problem);
    }

    private Optional<Predicate<String>> isOwnUser() {
        return login != null
                ? Optional.of(user -> user.equals(login.user()))
                : Optional.ofNullable(tls.of(plan.interBrokerListener()))
                        .filter(ListenerTls::requiresClientAuth)
                        .map(listener -> listener.keys()::isOwnPrincipal);
    }
}
