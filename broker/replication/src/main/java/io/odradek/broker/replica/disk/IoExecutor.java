package io.odradek.broker.replica.disk;

import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs blocking work. Whatever can wait for a log directory's disk belongs on the threads {@link #of} that directory. */
@FunctionalInterface
public interface IoExecutor extends Executor {
    /** @param path in a log directory; null for none */
    default Executor of(@Nullable Path path) {
        return this;
    }
}
