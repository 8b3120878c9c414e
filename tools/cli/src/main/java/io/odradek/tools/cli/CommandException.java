package io.odradek.tools.cli;

import org.jspecify.annotations.Nullable;

/**
 * An expected failure of a command. Its message is one sentence with the object, the cause and the next step. It is
 * printed to standard error without a stack trace, and the command exits with status 1.
 */
public final class CommandException extends RuntimeException {

    public CommandException(String message) {
        this(message, null);
    }

    public CommandException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
