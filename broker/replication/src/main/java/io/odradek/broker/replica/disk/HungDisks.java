package io.odradek.broker.replica.disk;

import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.time.Duration;

/** Tells work that serves several log directories which logs not to wait for. A broker's only directory never counts as hung. Thread-safe. */
public interface HungDisks {
    /** How long a starting broker waits for a write before it takes that directory offline. */
    Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    boolean isHung(PartitionLog log);

    /** Runs {@code action} in a later task of the caller's loop if the log's disk hangs before the result is cancelled. */
    Shard.Timer whenHung(Shard loop, PartitionLog log, Runnable action);
}
