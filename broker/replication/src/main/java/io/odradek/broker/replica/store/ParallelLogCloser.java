package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.common.runtime.Futures;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.PartitionLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes logs in parallel, because closing each one waits for the disk several times. Stateless. */
public final class ParallelLogCloser {
    private static final Logger LOG = LoggerFactory.getLogger(ParallelLogCloser.class);

    private ParallelLogCloser() {}

    /**
     * Closes every log, even if some fail.
     *
     * @param clean whether to fsync them first
     * @return a future that completes when all are closed, with whether all their data is fsynced
     */
    public static CompletableFuture<Boolean> closeAll(Stream<PartitionLog> logs, boolean clean, IoExecutor io) {
        List<CompletableFuture<Boolean>> closing = logs.map(
                        log -> CompletableFuture.supplyAsync(() -> close(log, clean), io.of(log.directory())))
                .toList();
        return Futures.all(closing).thenApply(closed -> clean && !closed.contains(false));
    }

    private static boolean close(PartitionLog log, boolean clean) {
        try {
            log.close(clean);
            return true;
        } catch (LogException e) {
            LOG.warn("Failed to close {}; it will be recovered at the next start.", log, e);
            return false;
        }
    }
}
