package io.odradek.testing.queue;

import io.odradek.testing.queue.Outcome.Status;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs jobs of the queue one after another, and keeps a worker JVM for as long as they can use it. */
final class Lane {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final List<String> IDLE_PRIORITY =
            Files.isExecutable(Path.of("/usr/bin/chrt")) ? List.of("chrt", "--idle", "0") : List.of("nice", "-n", "19");

    private final String id;
    private final boolean spare;
    private final List<String> properties;
    private final Duration limit;
    private final CompletableFuture<?> hasCpu;
    private @Nullable WorkerProcess worker;

    /**
     * @param id {@code INDEX/COUNT}; jobs find it in ODRADEK_TEST_LANE, and derive their ports from it
     * @param properties the -D options of the workers
     * @param limit the time after which a job is killed
     * @param hasCpu completes when other lanes can no longer starve this one; a job's time counts from then
     */
    Lane(String id, boolean spare, List<String> properties, Duration limit, CompletableFuture<?> hasCpu) {
        this.id = id;
        this.spare = spare;
        this.properties = properties;
        this.limit = limit;
        this.hasCpu = hasCpu;
    }

    void drain(JobQueue queue, Report report) throws IOException, InterruptedException {
        for (var next = queue.next(spare, null); next.isPresent(); next = queue.next(spare, next.get())) {
            Job job = next.get();
            if (worker != null && !worker.canRun(job)) {
                closeWorker();
            }
            Files.createDirectories(job.log().getParent());
            long began = System.nanoTime();
            Outcome outcome = switch (job) {
                case Job.Step step -> run(step);
                case Job.TestClass test -> run(test);
            };
            report.add(job, outcome, Duration.ofNanos(System.nanoTime() - began));
        }
        closeWorker();
    }

    private Outcome run(Job.Step step) throws IOException, InterruptedException {
        Process process = launcher(List.of("bash", "-c", step.command()))
                .redirectOutput(step.log().toFile())
                .start();
        var killer = killAtTheLimit(process);
        int status = process.waitFor();
        String detail = "exit status " + status + "; see " + step.log();
        return killer.cancel(false)
                ? Outcome.of(step, status == 0 ? Status.PASSED : Status.FAILED, detail)
                : killed(step);
    }

    private Outcome run(Job.TestClass test) throws IOException, InterruptedException {
        if (worker == null) {
            worker = new WorkerProcess(test.group(), launcher(java(test.group())));
        }
        Process process = worker.process();
        var killer = killAtTheLimit(process);
        Optional<Outcome> outcome = worker.run(test);
        boolean inTime = killer.cancel(false);
        if (outcome.isPresent()) {
            return outcome.get();
        }
        closeWorker();
        return inTime ? failed(test, "the JVM exited with status " + process.waitFor()) : killed(test);
    }

    /** The result completes before the process is killed, and cancelling it spares the process. */
    private CompletableFuture<?> killAtTheLimit(Process process) {
        var expired = new CompletableFuture<Boolean>();
        var _ = hasCpu.thenRun(() -> {
            var _ = expired.completeOnTimeout(true, limit.toSeconds(), TimeUnit.SECONDS);
        });
        var _ = expired.thenRun(() -> kill(process.toHandle()));
        return expired;
    }

    private Outcome killed(Job job) throws IOException {
        return failed(job, "killed after " + limit.toSeconds() + " s");
    }

    private static Outcome failed(Job job, String reason) throws IOException {
        Files.writeString(job.log(), "\nFAILED: " + reason + "\n", StandardOpenOption.APPEND);
        return Outcome.of(job, Status.FAILED, reason);
    }

    private List<String> java(Job.Suite suite) throws IOException {
        var line = new ArrayList<>(List.of(JAVA, "-ea", "@target/test-jvm-options"));
        if (spare) {
            line.addAll(List.of("-XX:+UseTransparentHugePages", "-XX:+UseCompactObjectHeaders"));
        } else {
            // Such tests run too briefly for the optimizing compiler to pay off.
            line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=160m"));
        }
        line.addAll(properties);
        line.addAll(List.of("-cp", TestClasses.classPath(suite)));
        return line;
    }

    private ProcessBuilder launcher(List<String> command) {
        var line = new ArrayList<String>(spare ? IDLE_PRIORITY : List.of());
        line.addAll(command);
        var builder = new ProcessBuilder(line).redirectErrorStream(true).redirectInput(new File("/dev/null"));
        builder.environment().put("ODRADEK_TEST_LANE", id);
        return builder;
    }

    private void closeWorker() throws IOException {
        if (worker != null) {
            worker.close();
            worker = null;
        }
    }

    /** Kills a process and its descendants. */
    static void kill(ProcessHandle process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
