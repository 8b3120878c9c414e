package io.odradek.broker.share;

/**
 * The limits on what a ShareFetch acquires.
 *
 * @param exact whether at most {@code records} are acquired even if a batch has more (KIP-1206)
 * @param minOneBatch whether the first batch is acquired even if it is larger than {@code bytes}
 */
public record AcquireLimits(int records, int bytes, boolean exact, boolean minOneBatch) {
    public static final AcquireLimits NONE = new AcquireLimits(0, 0, true, false);

    boolean isExhausted() {
        return records <= 0 || bytes <= 0;
    }

    AcquireLimits minus(long acquiredRecords, int acquiredBytes) {
        return acquiredRecords == 0
                ? this
                : new AcquireLimits(
                        (int) Math.max(0, records - acquiredRecords), Math.max(0, bytes - acquiredBytes), exact, false);
    }
}
