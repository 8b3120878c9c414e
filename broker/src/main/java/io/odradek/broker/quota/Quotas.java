package io.odradek.broker.quota;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.quota.Accounts;
import io.odradek.controller.image.quota.Limits;
import io.odradek.controller.image.quota.Quota;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/** What clients may take at this broker, and have taken. Thread-safe. */
public final class Quotas {
    private final MetadataView metadata;
    private final LongSupplier clock;
    private final Accounts accounts;
    private final ThrottleTimes throttled = new ThrottleTimes();
    private volatile @Nullable Compiled compiled;

    private final RegisteredClientIds brokerIds = new RegisteredClientIds();

    private record Compiled(PMap<QuotaEntity, PMap<String, Double>> from, Limits limits) {}

    /**
     * @param accounts of this broker
     * @param clock in nanoseconds
     */
    public Quotas(MetadataView metadata, Accounts accounts, LongSupplier clock) {
        this.metadata = metadata;
        this.accounts = accounts;
        this.clock = clock;
    }

    public ThrottleTimes throttled() {
        return throttled;
    }

    long nanoTime() {
        return clock.getAsLong();
    }

    /** Those of now. */
    @SuppressWarnings("ReferenceEquality") // The very ones; to compare them all would cost more.
    Limits limits() {
        PMap<QuotaEntity, PMap<String, Double>> quotas =
                metadata.current().access().quotas();
        Compiled last = compiled;
        if (last == null || last.from != quotas) {
            last = new Compiled(quotas, new Limits(quotas));
            compiled = last;
        }
        return last.limits;
    }

    /** Whether {@code clientId} is that of a registered broker. */
    boolean isBroker(String clientId) {
        return brokerIds.contains(metadata.current(), clientId);
    }

    /** What may be taken at once by who took nothing lately. */
    long atOnce(Limits.Limit limit) {
        return accounts.atOnce(limit);
    }

    /** Takes {@code amount}, and returns how long to wait for the next, in nanoseconds. */
    long take(Quota quota, Limits.Limit limit, double amount) {
        return accounts.take(quota, limit, amount, nanoTime());
    }
}
