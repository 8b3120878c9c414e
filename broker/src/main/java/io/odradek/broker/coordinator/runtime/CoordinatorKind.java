package io.odradek.broker.coordinator.runtime;

import io.odradek.wire.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One kind of coordinator.
 *
 * @param topic where it keeps its state, such as {@code __consumer_offsets}
 * @param machines makes an empty state machine; called on any shard
 * @param reader of the topic's records; used on any thread
 * @param hasStandbys whether followers replay the log, too: a failover is then quicker, for the memory of their machines
 */
public record CoordinatorKind<S extends CoordinatorStateMachine>(
        String topic, Supplier<S> machines, RecordReader reader, boolean hasStandbys) {

    /** From bytes to a record; empty for a type that is not known. */
    @FunctionalInterface
    public interface RecordReader {
        Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value);
    }
}
