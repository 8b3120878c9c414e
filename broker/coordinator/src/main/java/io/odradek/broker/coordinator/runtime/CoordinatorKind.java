package io.odradek.broker.coordinator.runtime;

import io.odradek.common.history.HistorySink;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes one kind of coordinator: group, transaction or share.
 *
 * @param topic the topic that stores its state, such as {@code __consumer_offsets}
 * @param machines creates an empty state machine; called on any event loop
 * @param reader parses the topic's records; used on any thread
 * @param hasStandbys whether followers also replay the log, which speeds up failover at the cost of memory
 * @param events receives the state changes of active coordinators; loading and standbys report none
 */
public record CoordinatorKind<S extends CoordinatorStateMachine>(
        String topic, Supplier<S> machines, RecordReader reader, boolean hasStandbys, HistorySink events) {

    /** A kind that reports no state changes. */
    public CoordinatorKind(String topic, Supplier<S> machines, RecordReader reader, boolean hasStandbys) {
        this(topic, machines, reader, hasStandbys, HistorySink.NONE);
    }

    /** Parses a record; returns empty for an unknown type. */
    @FunctionalInterface
    public interface RecordReader {
        Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value);
    }
}
