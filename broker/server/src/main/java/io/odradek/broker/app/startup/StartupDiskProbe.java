package io.odradek.broker.app.startup;

import io.odradek.broker.health.DiskProbe;
import io.odradek.log.dir.FailedDirectoryDisk;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a hung log directory from blocking the thread that starts the node. Stateless. */
public final class StartupDiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(StartupDiskProbe.class);

    private StartupDiskProbe() {}

    /** Returns a disk on which the directories fail that do not respond in time. A node's only directory is not probed. Blocks. */
    public static Disk failUnresponsive(Disk disk, List<Path> logDirs, Duration timeout) {
        if (logDirs.size() < 2) {
            return disk;
        }
        Map<Path, CompletableFuture<Boolean>> responses = new LinkedHashMap<>();
        for (Path directory : logDirs) {
            Executor ownThread = Thread.ofPlatform().name("odradek-disk-probe").daemon()::start;
            responses.put(
                    directory,
                    CompletableFuture.runAsync(() -> probe(disk, directory), ownThread)
                            .thenApply(_ -> true)
                            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS));
        }
        Disk guarded = disk;
        for (var response : responses.entrySet()) {
            if (!response.getValue().join()) {
                var cause = new IOException("its disk did not respond within %d s".formatted(timeout.toSeconds()));
                guarded = new FailedDirectoryDisk(guarded, response.getKey(), cause);
            }
        }
        return guarded;
    }

    /** Creates no file, because the directory may belong to another program. */
    private static void probe(Disk disk, Path directory) {
        try (DiskFile file = disk.open(directory.resolve(DiskProbe.FILE), Disk.Mode.READ_WRITE)) {
            file.write(ByteBuffer.allocate(1), 0);
            file.sync();
        } catch (IOException e) {
            LOG.debug("{} has responded with {}", directory, e.toString());
        }
    }
}
