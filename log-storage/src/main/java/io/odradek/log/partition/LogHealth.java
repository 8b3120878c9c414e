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

    /** An unchecked exception may have left the log half changed. The disk is not at fault, so recovery can open it again. */
    void interrupted(Throwable cause, String operation) {
        var _ = failedMidway(
                new LogException(
                        LogException.Category.CLOSED,
                        "Cannot " + operation + " the log " + directory + ": " + cause,
                        cause),
                operation);
    }

    /** Makes a change after whose failure, whatever its type, only recovery can use the log's files again. */
    void change(String operation, OptionalWrites.Write change) throws LogException {
        try {
            guard(operation, change);
        } catch (LogException e) {
            throw failedMidway(e, operation);
        }
    }

    /** Like {@link #change}, for one that a shortage ends without harm. */
    void guard(String operation, OptionalWrites.Write change) throws LogException {
        try {
            change.run();
        } catch (IOException e) {
            throw failed(e, operation);
        } catch (RuntimeException | Error e) {
            interrupted(e, operation);
            throw e;
        }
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
