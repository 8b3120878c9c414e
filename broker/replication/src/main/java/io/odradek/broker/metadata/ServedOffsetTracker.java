package io.odradek.broker.metadata;

import io.odradek.log.shard.Shard;
import java.util.concurrent.TimeUnit;

/**
 * Decides when the log directories persist their served offset: after a registration, before the broker is unfenced,
 * and periodically while it appends records. One write runs at a time. Confined to the control event loop.
 */
final class ServedOffsetTracker {
    /** How often the served offset is persisted. A disk restored from a copy older than this is detected. */
    private static final long INTERVAL_MS = 30_000;

    private static final long RETRY_MS = 500;
    /** How long a directory that cannot be written may keep the broker's other directories out of service. */
    private static final long PATIENCE_MS = 10_000;

    private final Shard shard;
    private final ServedOffsetStore store;
    private final Runnable onWriteDone;
    private long servedOffset;
    private long brokerEpoch;
    private Shard.Timer patience = () -> {};
    /** Whether a write is running, or is about to be retried. */
    private boolean persisting;

    private long lastWriteNanos;

    /** @param onWriteDone called after each write that leaves the registration covered */
    ServedOffsetTracker(Shard shard, ServedOffsetStore store, Runnable onWriteDone) {
        this.shard = shard;
        this.store = store;
        this.onWriteDone = onWriteDone;
    }

    /** The served offset that all log directories have persisted. */
    long servedOffset() {
        return servedOffset;
    }

    /** Until this holds, a copy of a directory from before the registration would pass for the current one. */
    boolean coversRegistration() {
        return servedOffset >= brokerEpoch;
    }

    /** Persists the broker epoch, which is the metadata offset of the registration, unless that is already covered. */
    void onRegistered(long epoch) {
        brokerEpoch = epoch;
        patience.cancel();
        if (!coversRegistration()) {
            dropUnwritableAfter(PATIENCE_MS);
            persist(brokerEpoch);
        }
    }

    private void dropUnwritableAfter(long ms) {
        patience = shard.schedule(
                () -> {
                    dropUnwritableAfter(RETRY_MS);
                    store.dropUnwritableDirectories();
                },
                TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Persists the current metadata offset if there are new records and the interval has passed. */
    void persistIfDue(long metadataOffset) {
        if (store.hasNewRecords() && shard.nanoTime() - lastWriteNanos >= TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS)) {
            persist(metadataOffset);
        }
    }

    private void persist(long metadataOffset) {
        if (persisting) {
            return;
        }
        persisting = true;
        lastWriteNanos = shard.nanoTime();
        store.persist(metadataOffset, allPersisted -> {
            if (allPersisted) {
                servedOffset = metadataOffset;
            }
            if (coversRegistration()) {
                persisting = false;
                patience.cancel();
                onWriteDone.run();
            } else {
                Shard.Timer _ = shard.schedule(this::retry, TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
            }
        });
    }

    private void retry() {
        persisting = false;
        persist(brokerEpoch);
    }
}
