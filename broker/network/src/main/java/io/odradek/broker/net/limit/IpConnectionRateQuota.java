package io.odradek.broker.net.limit;

import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.quota.QuotaType;
import java.net.InetAddress;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Enforces the per-IP quota {@code connection_creation_rate} (KIP-612). Thread-safe. */
public final class IpConnectionRateQuota {
    /** An idle address may burst up to 10 s of its quota. */
    private final QuotaTrackers quotaTrackers = new QuotaTrackers(10, TimeUnit.SECONDS.toNanos(1));

    private volatile Rates rates = new Rates(Map.of(), OptionalDouble.empty());

    private record Rates(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {}

    /**
     * Replaces the quotas.
     *
     * @param overrides the quotas of individual addresses
     * @param defaultRate the default quota; empty for unlimited
     */
    public void update(Map<InetAddress, Double> overrides, OptionalDouble defaultRate) {
        rates = new Rates(Map.copyOf(overrides), defaultRate);
    }

    /**
     * Records a new connection and returns its throttle time in nanoseconds. Throttled connections are closed and do
     * not count against the quota.
     */
    public long recordConnection(InetAddress address, long nowNanos) {
        Rates current = rates;
        @Nullable Double override = current.overrides.get(address);
        if (override == null && current.defaultRate.isEmpty()) {
            return 0;
        }
        double perSecond = override == null ? current.defaultRate.getAsDouble() : override;
        var limit = new ClientQuotaLimits.QuotaLimit(
                perSecond, new ClientQuotaLimits.ClientEntity(null, address.getHostAddress()));
        long throttleNanos = quotaTrackers.record(QuotaType.CONNECTIONS, limit, 0, nowNanos);
        if (throttleNanos == 0) {
            var _ = quotaTrackers.record(QuotaType.CONNECTIONS, limit, 1, nowNanos);
        }
        return throttleNanos;
    }
}
