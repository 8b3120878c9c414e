package io.odradek.broker.net;

import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaType;
import java.net.InetAddress;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How fast new connections may come from one address: its quota {@code connection_creation_rate}
 * (KIP-612). Thread-safe.
 */
final class IpConnectionRateQuota {
    /** Whoever was quiet may come back with as many as in ten seconds. */
    private final QuotaTrackers quotaTrackers = new QuotaTrackers(10, TimeUnit.SECONDS.toNanos(1));

    private volatile Rates rates = new Rates(Map.of(), OptionalDouble.empty());

    private record Rates(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {}

    /**
     * From now on.
     *
     * @param overrides of addresses with a quota of their own
     * @param defaultRate empty: as fast as they can
     */
    void update(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {
        rates = new Rates(Map.copyOf(overrides), defaultRate);
    }

    /** One came; for how long it should have waited, in nanoseconds. Who is sent away does not count. */
    long recordConnection(InetAddress address, long nowNanos) {
        Rates current = rates;
        @Nullable Double override = current.overrides.get(address);
        if (override == null && current.defaultRate.isEmpty()) {
            return 0;
        }
        double perSecond = override == null ? current.defaultRate.getAsDouble() : override;
        var limit = new ClientQuotaLimits.QuotaLimit(perSecond, new ClientQuotaLimits.ClientEntity(null, address.getHostAddress()));
        long throttleNanos = quotaTrackers.record(QuotaType.CONNECTIONS, limit, 0, nowNanos);
        if (throttleNanos == 0) {
            var _ = quotaTrackers.record(QuotaType.CONNECTIONS, limit, 1, nowNanos);
        }
        return throttleNanos;
    }
}
