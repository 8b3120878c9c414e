package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodeNames;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.rights.Authority;
import io.odradek.broker.rights.Followers;
import io.odradek.broker.rights.Guards;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.SecurityKeys;
import io.odradek.controller.runtime.ForwardChecks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts ACLs before the handlers, where the configuration wants them enforced. */
final class Authorization {
    private static final Logger LOG = LoggerFactory.getLogger(Authorization.class);
    private static final String USER = "User:";
    private static final String ANONYMOUS = "ANONYMOUS";

    private Authorization() {}

    /** What this node's controller applies to forwarded requests. */
    static ForwardChecks ofController(BrokerConfig config, NodePlan plan, String clusterId) {
        return new ForwardChecks(null, config.plugins());
    }

    /**
     * @param brokers the users as whom brokers reach each other; empty where their listener asks nobody
     */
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
        if (!SecurityKeys.enforcesAcls(config.given())) {
            return handlers;
        }
        List<String> superUsers = config.get(SecurityKeys.SUPER_USERS);
        if (brokers.isEmpty() && !superUsers.contains(USER + ANONYMOUS)) {
            LOG.warn(
                    "Brokers reach each other at the listener {}, which asks nobody who he is: whoever reaches it can read every topic as if he were one. Let it speak SASL, or SSL with ssl.client.auth=required, and clients use another one.",
                    plan.interBrokerListener());
        }
        Authority.Policy policy = new Authority.Policy(
                Set.copyOf(superUsers),
                config.get(SecurityKeys.ALLOW_EVERYONE),
                principal -> principal.startsWith(USER)
                        && brokers.orElse(ANONYMOUS::equals).test(principal.substring(USER.length())),
                plan.interBrokerListener());
        return Guards.around(handlers, new Authority(policy, metadata), config.get(ReplicationKeys.AUTO_CREATE_TOPICS));
    }
}
