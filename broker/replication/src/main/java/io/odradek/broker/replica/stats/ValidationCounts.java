package io.odradek.broker.replica.stats;

import io.odradek.common.schemas.validation.Violation;

/** The records that schema validation has seen, in one batch or one topic. Not thread-safe. */
public final class ValidationCounts {
    /** Why records got no verdict. In audit mode they were appended, and otherwise rejected. */
    public enum Obstacle {
        REGISTRY_UNAVAILABLE,
        TIMEOUT,
        UNREADABLE_BATCH,
        INTERNAL_ERROR
    }

    private static final int REASONS = Violation.Reason.values().length;
    private static final int OBSTACLES = Obstacle.values().length;

    private final long[] invalid = new long[REASONS];
    private final long[] unchecked = new long[OBSTACLES];
    private long checked;

    /** Includes the invalid records. */
    public long checked() {
        return checked;
    }

    @SuppressWarnings("EnumOrdinal") // The counters never leave the process.
    public long invalid(Violation.Reason reason) {
        return invalid[reason.ordinal()];
    }

    @SuppressWarnings("EnumOrdinal")
    public long unchecked(Obstacle obstacle) {
        return unchecked[obstacle.ordinal()];
    }

    public void addChecked(long records) {
        checked += records;
    }

    @SuppressWarnings("EnumOrdinal")
    public void addInvalid(Violation.Reason reason) {
        invalid[reason.ordinal()]++;
    }

    @SuppressWarnings("EnumOrdinal")
    public void addUnchecked(Obstacle obstacle, long records) {
        unchecked[obstacle.ordinal()] += records;
    }

    ValidationCounts copy() {
        ValidationCounts copy = new ValidationCounts();
        copy.add(this);
        return copy;
    }

    public void add(ValidationCounts other) {
        checked += other.checked;
        for (int i = 0; i < REASONS; i++) {
            invalid[i] += other.invalid[i];
        }
        for (int i = 0; i < OBSTACLES; i++) {
            unchecked[i] += other.unchecked[i];
        }
    }
}
