package io.odradek.controller.runtime;

import io.odradek.log.io.Disk;
import io.odradek.log.io.RetryingDisk;
import io.odradek.log.io.SpaceReserve;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the space that lets a controller start on a full disk, and takes it back once some is free. Thread-safe. */
public final class MetadataReserve {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataReserve.class);
    private static final long REFILL_NANOS = 5_000_000_000L;

    private final Disk disk;
    private final Path directory;
    private final SpaceReserve reserve;

    public MetadataReserve(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.reserve = new SpaceReserve(disk, directory);
    }

    /** A disk whose writes draw on the reserve. */
    public Disk drawing() {
        return new RetryingDisk(disk, reserve::release);
    }

    /** Call it once the directory exists. */
    public void keepFilled(Shard timers, Executor io) {
        io.execute(() -> {
            try {
                if (reserve.heldBytes() < SpaceReserve.STARTUP_BYTES) {
                    reserve.growTo(
                            SpaceReserve.STARTUP_BYTES, disk.usableBytes(directory) - SpaceReserve.STARTUP_BYTES);
                }
                timers.execute(() -> timers.schedule(() -> keepFilled(timers, io), REFILL_NANOS));
            } catch (IOException e) {
                LOG.warn("Failed to reserve space in {}: {}", directory, e.getMessage());
            }
        });
    }
}
