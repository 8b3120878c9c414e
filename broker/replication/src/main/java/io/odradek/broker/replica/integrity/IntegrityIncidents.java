package io.odradek.broker.replica.integrity;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The latest repairs and losses of records on this broker, which leave no trace in the state of its replicas.
 * Thread-safe by an atomic reference to an immutable list.
 */
public final class IntegrityIncidents {
    private static final int MAX_PER_KIND = 32;

    private final AtomicReference<List<Incident>> latest = new AtomicReference<>(List.of());

    public enum Kind {
        /** A corrupt range was overwritten with another replica's bytes. */
        REPAIRED,
        /** A corrupt log was quarantined, to be copied again. */
        REBUILT,
        /** A damaged log became the leader's. */
        LOST,
        /** Records were truncated after an unclean election. */
        QUARANTINED,
        /** Records that may have been acknowledged were truncated after an unverified election. */
        POSSIBLY_LOST
    }

    /** @param atMs wall-clock time */
    public record Incident(Kind kind, long atMs, PartitionKey key, String detail) {}

    public void add(Kind kind, long atMs, PartitionKey key, String detail) {
        Incident incident = new Incident(kind, atMs, key, detail);
        latest.updateAndGet(all -> Stream.concat(
                        Stream.concat(Stream.of(incident), all.stream().filter(one -> one.kind == kind))
                                .limit(MAX_PER_KIND),
                        all.stream().filter(one -> one.kind != kind))
                .toList());
    }

    /** The newest of each kind come first. */
    public List<Incident> latest() {
        return Objects.requireNonNull(latest.get());
    }
}
