package io.odradek.broker.quota;

import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.quota.QuotaType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the client quotas to one HTTP listener. Its usage is counted apart from the Kafka listeners', as another
 * broker's would be: a producer that runs at its quota must still be able to look up a schema. Thread-safe.
 */
public final class HttpQuotas {
    private static final List<QuotaType> TYPES = List.of(QuotaType.PRODUCED, QuotaType.CONSUMED, QuotaType.WORK);

    private final ClientQuotaManager broker;
    private final QuotaTrackers usage;
    private final String clientId;

    /** @param broker supplies the limits and the clock, and collects the throttle times for the metrics */
    public HttpQuotas(ClientQuotaManager broker, QuotaTrackers usage, String clientId) {
        this.broker = broker;
        this.usage = usage;
        this.clientId = clientId;
    }

    public void recordBytes(String principal, long requestBytes, long responseBytes) {
        record(QuotaType.PRODUCED, principal, (double) requestBytes);
        record(QuotaType.CONSUMED, principal, (double) responseBytes);
    }

    public void recordTime(String principal, long nanos) {
        record(QuotaType.WORK, principal, nanos / QuotaEnforcingHandler.PERCENT_NANOS);
    }

    /** The time until the principal is within all its quotas again. */
    public long throttleNanos(String principal) {
        long longest = 0;
        for (QuotaType type : TYPES) {
            ClientQuotaLimits.@Nullable QuotaLimit limit = limit(type, principal);
            if (limit != null) {
                long nanos = usage.record(type, limit, 0, broker.nanoTime());
                if (nanos > 0) {
                    broker.throttled().add(type, limit.sharedBy(), nanos);
                }
                longest = Math.max(longest, nanos);
            }
        }
        return longest;
    }

    private void record(QuotaType type, String principal, double amount) {
        ClientQuotaLimits.@Nullable QuotaLimit limit = limit(type, principal);
        if (limit != null) {
            var _ = usage.record(type, limit, amount, broker.nanoTime());
        }
    }

    private ClientQuotaLimits.@Nullable QuotaLimit limit(QuotaType type, String principal) {
        return broker.clientQuotaLimits().find(type, principal, clientId);
    }
}
