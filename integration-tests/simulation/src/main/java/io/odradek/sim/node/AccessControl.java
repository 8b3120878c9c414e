package io.odradek.sim.node;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.authorizer.ApiGuards;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.Authorizer.Mode;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.quota.ClientQuotaManager;
import io.odradek.broker.quota.QuotaEnforcingHandler;
import io.odradek.config.QuotaKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.quota.QuotaTrackers;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Puts ACLs and quotas in front of a broker's handlers, as a real node does. There is no SASL: the client id is the user. */
final class AccessControl {
    private AccessControl() {}

    static String principal(String clientId) {
        return "User:" + clientId;
    }

    static HandlerRegistry around(BrokerCore broker, BrokerConfig config, LongSupplier nanoTime) {
        HandlerRegistry handlers = broker.handlers();
        if (!config.get(SecurityKeys.AUTHORIZER).isEmpty()) {
            var policy = new Authorizer.Policy(
                    Set.copyOf(config.get(SecurityKeys.SUPER_USERS)),
                    config.get(SecurityKeys.ALLOW_EVERYONE),
                    user -> user.startsWith("User:broker-"),
                    SimHost.LISTENER);
            handlers = ApiGuards.around(
                    handlers,
                    new Authorizer(policy, Mode.ENFORCE, broker.view()::current, null),
                    config.get(ReplicationKeys.AUTO_CREATE_TOPICS));
        }
        var quotaTrackers = new QuotaTrackers(
                config.get(QuotaKeys.WINDOWS), TimeUnit.SECONDS.toNanos(config.get(QuotaKeys.WINDOW_SECONDS)));
        return QuotaEnforcingHandler.around(handlers, new ClientQuotaManager(broker.view(), quotaTrackers, nanoTime));
    }
}
