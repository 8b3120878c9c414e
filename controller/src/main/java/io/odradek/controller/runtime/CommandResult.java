package io.odradek.controller.runtime;

import java.util.function.Function;

/** What became of a submitted command. */
public sealed interface CommandResult<R> {

    /** The same, told otherwise. */
    default <T> CommandResult<T> map(Function<R, T> change) {
        return switch (this) {
            case Done<R>(R value) -> new Done<>(change.apply(value));
            case NotLeader<R>(int leaderId, int term) -> new NotLeader<>(leaderId, term);
            case Busy<R>() -> new Busy<>();
            case Failed<R>(String message) -> new Failed<>(message);
        };
    }

    /** Committed, if it had records to commit. */
    record Done<R>(R value) implements CommandResult<R> {}

    /**
     * This node does not lead, or ceased to before the commit: then the command may still take
     * effect.
     */
    record NotLeader<R>(int leaderId, int term) implements CommandResult<R> {}

    /** Too much is waiting for its commit. Nothing happened; try again soon. */
    record Busy<R>() implements CommandResult<R> {}

    /** A bug kept the command from being decided. Nothing happened. */
    record Failed<R>(String message) implements CommandResult<R> {}
}
