package io.odradek.log.partition;

import io.odradek.log.segment.CorruptSegmentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks whether a log is still usable, and the failure if it is not. Confined to its log. */
final class LogHealth {

    private final Path directory;
    private @Nullable LogException unusable;
    private boolean closed;
    private Consumer<LogException> listener = _ -> {};

    LogHealth(Path directory) {
        this.directory = directory;
    }

    /** See {@link PartitionLog#whenUnusable}. */
    void whenUnusable(Consumer<LogException> told) {
        listener = told;
    }

    boolean isUsable() {
        return unusable == null;
    }

    /** Whether its owner has closed it. */
    boolean isClosed() {
        return closed;
    }

    void requireUsable() throws LogException {
        if (unusable != null) {
            throw new LogException(unusable.category(), String.valueOf(unusable.getMessage()), unusable);
        }
    }

    void closed(String reason) {
        closed = true;
        unusable = new LogException(LogException.Category.CLOSED, "The log " + directory + " " + reason, null);
    }

    /** For an operation that has changed nothing. The log outlasts a shortage, but no other failure. */
    LogException failed(IOException e, String operation) {
        return LogException.isTransient(e) ? translate(e, operation, directory) : failedMidway(e, operation);
    }

    /**
     * For an operation that may have left the log half changed, so that only recovery can use its files again. A
     * shortage is then not reported as one, which callers would retry. A log whose files were removed while in use is
     * treated like one on a failed disk.
     */
    LogException failedMidway(IOException e, String operation) {
        LogException cause = translate(e, operation, directory);
        LogException.Category category = switch (cause.category()) {
            case FULL, RETRIABLE -> LogException.Category.CLOSED;
            case BLOCKED -> LogException.Category.FAILED;
            case CORRUPT, CLOSED, FAILED -> cause.category();
        };
        LogException fatal = category == cause.category()
                ? cause
                : new LogException(category, String.valueOf(cause.getMessage()), cause);
        if (unusable == null) {
            unusable = fatal;
            listener.accept(fatal);
        }
        return fatal;
    }

    static LogException translate(IOException e, String operation, Path directory) {
        return switch (e) {
            case LogException known -> known;
            case CorruptSegmentException corrupt ->
                new CorruptLogException(corrupt.path(), corrupt.position(), "Invalid record batch", e);
            default ->
                new LogException(
                        LogException.categoryOf(e),
                        "Cannot " + operation + " the log " + directory + ": " + LogException.reason(e),
                        e);
        };
    }
}
