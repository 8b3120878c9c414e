package io.odradek.broker.schemas.security;

import io.odradek.broker.authorizer.http.HttpAuthorizer;
import io.odradek.broker.net.SocketServer;
import io.odradek.broker.quota.ClientQuotaManager;
import io.odradek.common.http.LoginThrottle;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.image.AccessImage;
import io.odradek.log.io.Disk;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a broker that also secure its HTTP listeners.
 *
 * @param listeners in the order of {@code listeners}
 * @param authorizer null without one
 * @param sockets counts the connections of each address
 * @param caughtUp whether the metadata has the users and ACLs that were committed before this broker started
 */
public record BrokerSecurity(
        BrokerConfig config,
        NodeTopology plan,
        List<KafkaListener> listeners,
        @Nullable HttpAuthorizer authorizer,
        ClientQuotaManager quotas,
        SocketServer sockets,
        Supplier<AccessImage> access,
        BooleanSupplier caughtUp,
        LoginThrottle throttle,
        Disk disk) {

    KafkaListener interBrokerListener() {
        return listeners.stream()
                .filter(listener -> listener.name().equals(plan.interBrokerListener()))
                .findFirst()
                .orElseGet(listeners::getFirst);
    }
}
