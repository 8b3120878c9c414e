package io.odradek.sim.node;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.quota.MeteredHandler;
import io.odradek.broker.quota.Quotas;
import io.odradek.broker.rights.Authority;
import io.odradek.broker.rights.Guards;
import io.odradek.controller.image.config.QuotaKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.SecurityKeys;
import io.odradek.controller.image.quota.Accounts;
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
            var policy = new Authority.Policy(
                    Set.copyOf(config.get(SecurityKeys.SUPER_USERS)),
                    config.get(SecurityKeys.ALLOW_EVERYONE),
                    user -> user.startsWith("User:broker-"),
                    SimHost.LISTENER);
            handlers = Guards.around(
                    handlers, new Authority(policy, broker.view()), config.get(ReplicationKeys.AUTO_CREATE_TOPICS));
        }
        var accounts = new Accounts(
                config.get(QuotaKeys.WINDOWS), TimeUnit.SECONDS.toNanos(config.get(QuotaKeys.WINDOW_SECONDS)));
        return MeteredHandler.around(handlers, new Quotas(broker.view(), accounts, nanoTime));
    }
}
