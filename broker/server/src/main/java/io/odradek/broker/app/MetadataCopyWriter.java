package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the metadata on this broker's disk, from which {@code kafka-storage.sh recover} restores it if the
 * controllers lose theirs. A write follows a change after a delay that grows with the number of partitions, so the cost
 * per second is bounded and a failover does not compete with it. Confined to the control event loop; one write at a
 * time runs on an I/O thread, apart from those that hang.
 */
final class MetadataCopyWriter implements MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopyWriter.class);

    private static final long MIN_DELAY_MS = 1_000;
    private static final long MAX_DELAY_MS = 120_000;
    private static final long RETRY_MS = 30_000;

    /** Uploads never cease, and a recovery finds newer manifests in the bucket, so they alone cause few writes. */
    private static final long MIN_UPLOAD_DELAY_MS = 30_000;

    /** Configs and ACLs cannot be inferred from partition directories, so they wait only this fraction of the delay. */
    private static final int URGENT_DELAY_DIVISOR = 10;

    private final Disk disk;
    private final List<Path> directories;
    private final int brokerId;
    private final UUID incarnationId;
    private final Shard control;
    private final LogDirThreads io;
    private final Set<Path> inFlight = new HashSet<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** The newest image that no write has taken yet. */
    private @Nullable ClusterImage pending;

    private Shard.@Nullable Timer timer;
    /** Whether that image differs from the last one taken by more than the progress of remote logs. */
    private boolean significant;

    private boolean urgent;
    private boolean writing;
    private boolean failing;
    private boolean closing;

    /** As of the last write. */
    private long partitions;

    /** @param directories in order of preference; the copy goes to the first that accepts it */
    MetadataCopyWriter(
            Disk disk, List<Path> directories, int brokerId, UUID incarnationId, Shard control, LogDirThreads io) {
        this.disk = disk;
        this.directories = List.copyOf(directories);
        this.brokerId = brokerId;
        this.incarnationId = incarnationId;
        this.control = control;
        this.io = io;
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        @Nullable BrokerImage self = image.brokers().get(brokerId);
        // Controllers that reject this broker, such as blank ones, still send their metadata.
        if (closing || self == null || !self.incarnationId().equals(incarnationId)) {
            return;
        }
        pending = image;
        if (!significant && !delta.isRemoteLogProgress()) {
            significant = true;
            if (!failing) {
                cancelTimer();
            }
        }
        if (!urgent && (!delta.configs().isEmpty() || delta.accessChanged())) {
            urgent = true;
            cancelTimer();
        }
        schedule();
    }

    /** Writes what is pending now. May be called from any thread. */
    CompletableFuture<Void> close() {
        control.execute(() -> {
            closing = true;
            cancelTimer();
            if (!writing) {
                write();
            }
        });
        return closed;
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** The delay is 1 ms for each partition. */
    private void schedule() {
        if (timer == null && !writing && pending != null) {
            long delayMs = failing
                    ? RETRY_MS
                    : Math.clamp(partitions, significant ? MIN_DELAY_MS : MIN_UPLOAD_DELAY_MS, MAX_DELAY_MS)
                            / (urgent ? URGENT_DELAY_DIVISOR : 1);
            timer = control.schedule(this::write, TimeUnit.MILLISECONDS.toNanos(delayMs));
        }
    }

    private void write() {
        timer = null;
        @Nullable ClusterImage image = pending;
        if (image == null) {
            closed.complete(null);
            return;
        }
        pending = null;
        significant = false;
        urgent = false;
        writing = true;
        var _ = writeToAny(directories, image)
                .thenAccept(failure -> io.execute(() -> {
                    long count = image.topics().values().stream()
                            .map(TopicImage::partitions)
                            .mapToLong(List::size)
                            .sum();
                    control.execute(() -> onWritten(image, count, failure.orElse(null)));
                }));
    }

    /** Completes with the last failure if none of them accepts the copy. */
    private CompletableFuture<Optional<IOException>> writeToAny(List<Path> candidates, ClusterImage image) {
        return writeTo(candidates.getFirst(), image)
                .thenCompose(failure -> failure.isEmpty() || candidates.size() == 1
                        ? CompletableFuture.completedFuture(failure)
                        : writeToAny(candidates.subList(1, candidates.size()), image));
    }

    private CompletableFuture<Optional<IOException>> writeTo(Path directory, ClusterImage image) {
        var result = new CompletableFuture<Optional<IOException>>();
        Runnable giveUp = () -> result.complete(Optional.of(new IOException(directory + " does not respond")));
        if (!inFlight.add(directory)) {
            giveUp.run();
            return result;
        }
        Shard.Timer watch = io.whenHung(control, directory, giveUp);
        io.of(directory).execute(() -> {
            Optional<IOException> failure = tryWrite(directory, image);
            control.execute(() -> {
                inFlight.remove(directory);
                watch.cancel();
                result.complete(failure);
            });
        });
        return result;
    }

    private Optional<IOException> tryWrite(Path directory, ClusterImage image) {
        try {
            MetadataCopyFile.write(disk, directory, image);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private void onWritten(ClusterImage image, long partitionCount, @Nullable IOException failure) {
        if (failure != null && !failing) {
            LOG.warn(
                    "Failed to write {} in {}; retrying: {}",
                    RecoveryFiles.METADATA_COPY,
                    directories,
                    failure.getMessage());
        }
        writing = false;
        failing = failure != null;
        partitions = partitionCount;
        if (closing) {
            write();
            return;
        }
        if (failing && pending == null) {
            pending = image;
        }
        schedule();
    }
}
