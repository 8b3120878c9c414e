package io.odradek.broker.quota;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.quota.ClientQuotaLimits;
import io.odradek.controller.image.quota.QuotaTrackers;
import io.odradek.controller.image.quota.QuotaType;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/** The client quotas in effect on this broker, and each client's recorded usage. Thread-safe. */
public final class ClientQuotaManager {
    private final MetadataView metadata;
    private final LongSupplier clock;
    private final QuotaTrackers quotaTrackers;
    private final ThrottleTimes throttled = new ThrottleTimes();
    private volatile @Nullable CachedLimits cached;

    private final RegisteredBrokers brokerIds = new RegisteredBrokers();

    private record CachedLimits(PMap<QuotaEntity, PMap<String, Double>> from, ClientQuotaLimits clientQuotaLimits) {}

    /**
     * @param quotaTrackers this broker's usage records
     * @param clock returns nanoseconds
     */
    public ClientQuotaManager(MetadataView metadata, QuotaTrackers quotaTrackers, LongSupplier clock) {
        this.metadata = metadata;
        this.quotaTrackers = quotaTrackers;
        this.clock = clock;
    }

    public ThrottleTimes throttled() {
        return throttled;
    }

    long nanoTime() {
        return clock.getAsLong();
    }

    /** Returns the quotas of the current metadata. */
    @SuppressWarnings("ReferenceEquality") // Compares by identity, because comparing the contents would cost more.
    ClientQuotaLimits clientQuotaLimits() {
        PMap<QuotaEntity, PMap<String, Double>> quotas =
                metadata.current().access().quotas();
        CachedLimits last = cached;
        if (last == null || last.from != quotas) {
            last = new CachedLimits(quotas, new ClientQuotaLimits(quotas));
            cached = last;
        }
        return last.clientQuotaLimits;
    }

    boolean isBroker(@Nullable UUID token) {
        return brokerIds.contains(metadata.current(), token);
    }

    /** Returns the burst that an idle client may use at once. */
    long maxBurst(ClientQuotaLimits.QuotaLimit quotaLimit) {
        return quotaTrackers.burstSize(quotaLimit);
    }

    /** Records {@code amount} and returns the throttle time in nanoseconds. */
    long record(QuotaType quota, ClientQuotaLimits.QuotaLimit quotaLimit, double amount) {
        return quotaTrackers.record(quota, quotaLimit, amount, nanoTime());
    }
}
