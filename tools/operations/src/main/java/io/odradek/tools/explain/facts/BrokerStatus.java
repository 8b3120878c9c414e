package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A broker's own report of its health.
 *
 * @param inService whether a controller has recently acknowledged its heartbeat
 * @param fsyncMs the latency of its slowest log directory, or the age of an fsync that hangs
 * @param unreachable the brokers that do not respond to its probes
 * @param failedCoordinators the internal topics from which it failed to load a coordinator
 * @param schemaRegistry null unless it runs on that broker
 * @param fetchedBytes what consumers have read from it since it started, by their rack
 */
public record BrokerStatus(
        boolean inService,
        Demotion demotion,
        long fsyncMs,
        Set<Integer> unreachable,
        List<DamagedReplica> damaged,
        List<Incident> incidents,
        List<Limit> limits,
        List<String> failedCoordinators,
        @Nullable SchemaRegistry schemaRegistry,
        Map<String, Long> fetchedBytes,
        List<Concern> concerns) {

    public BrokerStatus {
        unreachable = Set.copyOf(unreachable);
        damaged = List.copyOf(damaged);
        incidents = List.copyOf(incidents);
        limits = List.copyOf(limits);
        failedCoordinators = List.copyOf(failedCoordinators);
        fetchedBytes = Map.copyOf(fetchedBytes);
        concerns = List.copyOf(concerns);
    }

    public enum Demotion {
        NOT_DEMOTED,
        SLOW_DISK,
        FULL_DISK,
        UNREACHABLE,
        UNRECOGNIZED
    }

    /** A repair or a loss of records since the broker started. */
    public record Incident(int broker, TopicPartition partition, Kind kind, long ageMs, String detail) {
        public enum Kind {
            REPAIRED,
            REBUILT,
            LOST,
            QUARANTINED,
            POSSIBLY_LOST,
            UNRECOGNIZED
        }
    }

    /** @param problem why it cannot read {@code _schemas}; empty if it can */
    public record SchemaRegistry(
            boolean loaded, String problem, long skippedRecords, long ambiguousIds, long usedBytes, long limitBytes) {}

    /** A heap limit at which the broker rejects new state. */
    public record Limit(String setting, long usedBytes, long limitBytes) {}

    /** What makes the broker's machine unfit for production, in its own words. */
    public record Concern(String cause, String text, String remedy) {}
}
