package io.odradek.log.partition;

import io.odradek.log.dir.StateSector;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A value for each {@link ReplicaFact}: the content of the file {@code replica.state}. Immutable. */
public final class ReplicaState {
    public static final String FILE = "replica.state";

    private static final List<ReplicaFact> FACTS = List.of(ReplicaFact.values());
    static final ReplicaState INITIAL = of(fact -> fact.initial);
    static final ReplicaState UNKNOWN = of(fact -> fact.unknown);

    private final long[] values;

    private ReplicaState(long[] values) {
        this.values = values;
    }

    private static ReplicaState of(ToLongFunction<ReplicaFact> value) {
        return new ReplicaState(FACTS.stream().mapToLong(value).toArray());
    }

    /** Empty if the file is missing or corrupt. */
    static Optional<ReplicaState> read(Disk disk, Path log) throws IOException {
        return StateSector.read(disk, log.resolve(FILE))
                .map(stored -> of(fact -> stored.getOrDefault(fact.key, fact.unknown)))
                // Shared, because most logs of a large broker are in this state.
                .map(state -> Arrays.equals(state.values, INITIAL.values) ? INITIAL : state);
    }

    /** Writes the state of a log whose segments below {@code offset} come from Apache Kafka. Durable on return. */
    public static void writeImported(Disk disk, Path log, long offset) throws IOException {
        INITIAL.with(ReplicaFact.IMPORTED_TO, offset).replace(disk, log);
    }

    /** Atomic and durable, even if the file does not exist yet. */
    void replace(Disk disk, Path log) throws IOException {
        WholeFile.replace(disk, log.resolve(FILE), encode());
    }

    ByteBuffer encode() {
        Map<String, Long> entries = new LinkedHashMap<>();
        FACTS.forEach(fact -> entries.put(fact.key, get(fact)));
        return StateSector.encode(entries);
    }

    @SuppressWarnings("EnumOrdinal") // An index in memory only; the file has names.
    long get(ReplicaFact fact) {
        return values[fact.ordinal()];
    }

    LogCondition condition() {
        return LogCondition.ofCode(get(ReplicaFact.CONDITION));
    }

    ReplicaState with(ReplicaFact fact, long value) {
        return of(other -> other == fact ? value : get(other));
    }
}
