package io.odradek.testing.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the queue in the repository's root, after Maven has built the modules. {@code ./test} passes these arguments:
 *
 * <ul>
 *   <li>{@code --all}, {@code --module=DIRECTORY} and {@code --changed=FILE}, a list of files, choose modules;
 *   <li>{@code --class=CLASS[#METHOD]} chooses among their classes;
 *   <li>{@code --step=SHARING:NAME:COMMAND} adds a {@link Job.Step};
 *   <li>{@code --limit=SECONDS} kills a job that takes longer; a spare job's time counts from the end of the others;
 *   <li>{@code -DNAME=VALUE} is a system property of the tests; {@code it.tags} also chooses the cluster tests.
 * </ul>
 */
public final class QueueMain {
    private static final Duration NO_LIMIT = Duration.ofDays(365);
    /** Each lane may need 2 GB of memory. */
    private static final int CORES = Math.min(4, Runtime.getRuntime().availableProcessors());

    private QueueMain() {}

    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        List<String> options = List.of(args);
        List<String> properties =
                options.stream().filter(o -> o.startsWith("-D")).toList();
        Duration limit = values(options, "--limit=").stream()
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .findFirst()
                .orElse(NO_LIMIT);
        var queue = new JobQueue(jobs(options));
        var report = new Report(System.out);
        long began = System.nanoTime();
        // SIGTERM, so that workers and steps clean up.
        Runnable stop = () -> ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        Runtime.getRuntime().addShutdownHook(new Thread(stop));

        // One more lane than cores, because most jobs wait some of the time.
        int foreground = CORES + 1;
        var lanes = new ExecutorCompletionService<Lane>(
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory()));
        var foregroundLeft = new AtomicInteger(foreground);
        var foregroundEnded = new CompletableFuture<Boolean>();
        for (int index = 0; index < foreground + CORES; index++) {
            boolean spare = index >= foreground;
            var hasCpu = spare ? foregroundEnded : CompletableFuture.completedFuture(true);
            var lane = new Lane(index + "/" + foreground, spare, properties, limit, hasCpu);
            var _ = lanes.submit(() -> {
                lane.drain(queue, report);
                if (!spare && foregroundLeft.decrementAndGet() == 0) {
                    foregroundEnded.complete(true);
                }
                return lane;
            });
        }
        for (int ended = 0; ended < foreground + CORES; ended++) {
            lanes.take().get();
        }
        System.exit(report.summarize(Duration.ofNanos(System.nanoTime() - began), values(options, "--class=")));
    }

    private static List<Job> jobs(List<String> options) throws IOException {
        var reactor = new Reactor(Path.of(""));
        var modules = new ArrayList<Path>(options.contains("--all") ? reactor.all() : List.of());
        values(options, "--module=").forEach(module -> modules.add(Path.of(module)));
        for (String list : values(options, "--changed=")) {
            modules.addAll(reactor.affectedBy(
                    Files.readAllLines(Path.of(list)).stream().map(Path::of).toList()));
        }
        List<String> tags = values(options, "-Dit.tags=");
        var jobs = new ArrayList<Job>();
        values(options, "--step=").forEach(step -> jobs.add(Job.Step.parse(step)));
        // The last modules have the longest tests, which should not be left for the end.
        for (Path module : modules.reversed()) {
            if (Files.isDirectory(module.resolve("src/test/java"))) {
                jobs.addAll(
                        TestClasses.of(module, values(options, "--class="), tags.isEmpty() ? "smoke" : tags.getLast()));
            }
        }
        return jobs;
    }

    private static List<String> values(List<String> options, String prefix) {
        return options.stream()
                .filter(option -> option.startsWith(prefix))
                .map(option -> option.substring(prefix.length()))
                .toList();
    }
}
