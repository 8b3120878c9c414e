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

    boolean isClosed() {
        return unusable != null && unusable.category() == LogException.Category.CLOSED;
    }

    void requireUsable() throws LogException {
        if (unusable != null) {
            throw new LogException(unusable.category(), String.valueOf(unusable.getMessage()), unusable);
        }
    }

    void closed(String reason) {
        unusable = new LogException(LogException.Category.CLOSED, "The log " + directory + " " + reason, null);
    }

    /** A full disk changes nothing; any other failure makes the log unusable. */
    LogException failed(IOException e, String operation) {
        LogException translated = translate(e, operation, directory);
        return fail(translated, translated.category() != LogException.Category.FULL);
    }

    /** For an operation that left the log half changed: any failure is then permanent. */
    LogException failedPermanently(IOException e, String operation) {
        return fail(translate(e, operation, directory), true);
    }

    /**
     * A permanent failure is never reported as a full disk, which callers would retry, nor as a blocked path: a log
     * whose files were removed while in use is treated like one on a failed disk.
     */
    LogException fail(LogException e, boolean permanent) {
        if (!permanent) {
            return e;
        }
        LogException fatal = switch (e.category()) {
            case FULL, BLOCKED -> new LogException(LogException.Category.FAILED, String.valueOf(e.getMessage()), e);
            case RETRIABLE, CORRUPT, CLOSED, FAILED -> e;
        };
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
