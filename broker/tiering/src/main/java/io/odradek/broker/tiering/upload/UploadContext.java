package io.odradek.broker.tiering.upload;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.disk.BoundedExecutor;
import io.odradek.broker.tiering.WorkBudget;
import io.odradek.common.objectstore.ObjectStoreConfig;
import java.util.concurrent.Executor;

/** The budgets that all uploads of a broker share. Thread-safe. */
public final class UploadContext {

    /** Objects that are being uploaded take at most this fraction (1/n) of the heap. */
    private static final int HEAP_DIVISOR = 8;

    private final TierServices services;
    private final Runnable onStoreFailure;
    private final long bytesMax;
    private final WorkBudget rounds;
    private final WorkBudget objects;
    private final Executor encoder;
    private final ObjectSizeLimit sizeLimit = new ObjectSizeLimit();

    /** @param onStoreFailure may be called on any thread */
    public UploadContext(TierServices services, Runnable onStoreFailure) {
        this.services = services;
        this.onStoreFailure = onStoreFailure;
        this.bytesMax = Math.max(1, services.heapBytes() / HEAP_DIVISOR);
        this.rounds = new WorkBudget(services.control(), () -> ObjectStoreConfig.CONCURRENT_WRITES);
        this.objects = new WorkBudget(
                services.control(),
                () -> services.settings().uploadConcurrency(),
                bytesMax,
                () -> services.settings().copyBytesPerSecond(),
                services.counters().copyThrottle());
        this.encoder = new BoundedExecutor(services.control(), services.io(), 1);
    }

    /** Limits the partitions that upload at a time, and with them the requests for manifests and the open files. */
    WorkBudget rounds() {
        return rounds;
    }

    /** Limits the objects in memory, and applies the copy quota. */
    WorkBudget objects() {
        return objects;
    }

    /** Reads and verifies one object at a time, so that the other I/O threads stay free for fsyncs. */
    Executor encoder() {
        return encoder;
    }

    /** The size at which pending records are uploaded without waiting. */
    int fullObjectBytes() {
        return (int) Math.min(services.settings().objectBytes(), bytesMax);
    }

    /** An object holds at most one second's worth of the quota, so that the quota also holds over short times. */
    int objectBytesMax() {
        return (int) Math.min(
                Math.min(fullObjectBytes(), sizeLimit.bytes()),
                services.settings().copyBytesPerSecond());
    }

    ObjectSizeLimit sizeLimit() {
        return sizeLimit;
    }

    void onStoreFailure() {
        onStoreFailure.run();
    }
}
