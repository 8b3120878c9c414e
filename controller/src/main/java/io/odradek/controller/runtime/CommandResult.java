package io.odradek.controller.runtime;

import java.util.function.Function;

/** The outcome of a command submitted to the controller. */
public sealed interface CommandResult<R> {

    /** Maps the value of a successful result. */
    default <T> CommandResult<T> map(Function<R, T> change) {
        return switch (this) {
            case Done<R>(R value) -> new Done<>(change.apply(value));
            case NotLeader<R>(int leaderId, int term) -> new NotLeader<>(leaderId, term);
            case Busy<R>() -> new Busy<>();
            case Failed<R>(String message) -> new Failed<>(message);
        };
    }

    /** The command succeeded, and its records, if any, are committed. */
    record Done<R>(R value) implements CommandResult<R> {}

    /**
     * This node is not the leader, or lost leadership before the commit; in that case the command may still take
     * effect.
     */
    record NotLeader<R>(int leaderId, int term) implements CommandResult<R> {}

    /** Rejected because too many batches await their commit (backpressure). Nothing changed; retry shortly. */
    record Busy<R>() implements CommandResult<R> {}

    /** The command threw an unexpected exception. Nothing changed. */
    record Failed<R>(String message) implements CommandResult<R> {}
}
