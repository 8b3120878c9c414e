package io.odradek.controller.state;

import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of a controller command: {@code records} to commit as one batch, and the {@code reply} to send after the
 * commit. Creating it has no side effects.
 *
 * <p>A change that is too large for one batch is split into several, each consistent on its own. {@code continuation}
 * then runs as soon as Raft has accepted this batch, and only the last reply is sent. If Raft does not accept them all,
 * the accepted ones stay in effect.
 *
 * @param onAccepted updates the broker sessions once the batch is in the log
 */
public record Decision<R>(
        List<MetadataRecord> records,
        R reply,
        Consumer<BrokerSessionTracker> onAccepted,
        @Nullable Continuation<R> continuation) {

    /** Computes the next batch of a multi-batch command. */
    @FunctionalInterface
    interface Continuation<R> {
        Decision<R> decide(CommandContext context);
    }

    public Decision {
        records = List.copyOf(records);
    }

    public static <R> Decision<R> of(List<MetadataRecord> records, R reply) {
        return new Decision<>(records, reply, _ -> {}, null);
    }

    public static <R> Decision<R> reply(R reply) {
        return of(List.of(), reply);
    }

    /**
     * A batch that is followed by others.
     *
     * @param reply never sent; that of {@code continuation} is
     */
    static <R> Decision<R> partial(List<MetadataRecord> records, R reply, Continuation<R> continuation) {
        return new Decision<>(records, reply, _ -> {}, continuation);
    }

    Decision<R> andThen(Consumer<BrokerSessionTracker> action) {
        return new Decision<>(records, reply, onAccepted.andThen(action), continuation);
    }
}
