package io.odradek.broker.replica.disk;

import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A broker's I/O threads. Each log directory has its own, so that a hung disk holds up only its own replicas. Work for no
 * directory, or for several, runs on the shared ones. Thread-safe.
 */
public final class LogDirThreads implements IoExecutor, HungDisks {
    /** Half of the default number of I/O threads. */
    private static final int MAX_CONCURRENT_OPENS = 4;

    private static final long HANG_CHECK_NANOS = 500_000_000;

    private record Lanes(Executor all, Executor deletions, Executor openings) {
        Lanes(Shard control, Executor all) {
            this(all, new BoundedExecutor(control, all, 1), new BoundedExecutor(control, all, MAX_CONCURRENT_OPENS));
        }
    }

    private final Lanes shared;
    private final ByLogDir<Lanes> directories;
    private volatile List<Path> hung = List.of();

    /** @param newPool creates the threads of one directory; a single directory uses the shared ones */
    public LogDirThreads(
            Shard control, Executor shared, Collection<Path> directories, Function<Path, Executor> newPool) {
        this.shared = new Lanes(control, shared);
        this.directories = new ByLogDir<>(
                directories.size() > 1 ? directories : List.of(),
                directory -> new Lanes(control, newPool.apply(directory)));
    }

    /** For a single log directory. */
    public LogDirThreads(Shard control, Executor shared) {
        this(control, shared, List.of(), _ -> shared);
    }

    @Override
    public void execute(Runnable work) {
        shared.all.execute(work);
    }

    @Override
    public Executor of(@Nullable Path path) {
        return lanes(path).all;
    }

    /** Runs one task at a time, in order. */
    public Executor deletions(@Nullable Path path) {
        return lanes(path).deletions;
    }

    /** Leaves some threads free for flushes. */
    public Executor openings(Path path) {
        return lanes(path).openings;
    }

    /** Names the directories whose disks do not respond at present. */
    public void setHung(List<Path> paths) {
        hung = List.copyOf(paths);
    }

    @Override
    public boolean isHung(PartitionLog log) {
        return isHung(log.directory());
    }

    /** The same for any path in a log directory. */
    public boolean isHung(Path path) {
        return hung.stream().anyMatch(path::startsWith) && directories.find(path) != null;
    }

    @Override
    public Shard.Timer whenHung(Shard loop, PartitionLog log, Runnable action) {
        return whenHung(loop, log.directory(), action);
    }

    /** The same for any path in a log directory. */
    public Shard.Timer whenHung(Shard loop, Path path, Runnable action) {
        var watch = new Object() {
            Shard.Timer next = () -> {};

            void checkLater() {
                next = loop.schedule(
                        () -> {
                            if (isHung(path)) {
                                action.run();
                            } else {
                                checkLater();
                            }
                        },
                        HANG_CHECK_NANOS);
            }
        };
        if (directories.find(path) != null) {
            watch.checkLater();
        }
        return () -> watch.next.cancel();
    }

    /** Runs {@code work} on the threads of that path's directory, and then {@code onEnd} on {@code loop}. */
    public void run(Shard loop, @Nullable Path path, Runnable work, Runnable onEnd) {
        of(path).execute(() -> {
            try {
                work.run();
            } finally {
                loop.execute(onEnd);
            }
        });
    }

    /**
     * Like {@link #run}, but stops waiting if the disk turns out to be hung. Must be called on {@code loop}.
     *
     * @param onEnd told whether the work has ended; if not, the stuck task no longer keeps it reachable
     * @param afterLateWork runs if the work ends after the wait has
     */
    public void runUnlessHung(
            Shard loop, @Nullable Path path, Runnable work, Consumer<Boolean> onEnd, Runnable afterLateWork) {
        var waiting = new AtomicReference<>(onEnd);
        Consumer<Boolean> end =
                done -> waiting.getAndSet(_ -> afterLateWork.run()).accept(done);
        Shard.Timer watch = path == null ? () -> {} : whenHung(loop, path, () -> end.accept(false));
        run(loop, path, work, () -> {
            watch.cancel();
            end.accept(true);
        });
    }

    private Lanes lanes(@Nullable Path path) {
        return Objects.requireNonNullElse(directories.find(path), shared);
    }
}
