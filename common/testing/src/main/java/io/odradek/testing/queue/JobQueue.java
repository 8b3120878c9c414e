package io.odradek.testing.queue;

import io.odradek.testing.queue.Job.Sharing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which job runs next. The jobs that run alone come first, because they leave the most CPU time to the spare
 * jobs. Thread-safe, by its monitor.
 */
final class JobQueue {
    private final List<Job> waiting;
    private final List<Job> running = new ArrayList<>();

    JobQueue(List<Job> jobs) {
        waiting = new ArrayList<>(jobs);
    }

    /**
     * Waits until a job may start; empty if none is left for this kind of lane.
     *
     * @param previous the lane's last job, which has ended
     */
    synchronized Optional<Job> next(boolean spare, @Nullable Job previous) throws InterruptedException {
        running.remove(previous);
        notifyAll();
        while (!spare && running.stream().anyMatch(job -> job.sharing() == Sharing.ALONE)) {
            wait();
        }
        Optional<Job> next = spare
                ? choose(Sharing.SPARE, previous)
                : choose(Sharing.ALONE, previous).or(() -> choose(Sharing.SHARED, previous));
        next.ifPresent(job -> {
            waiting.remove(job);
            running.add(job);
        });
        return next;
    }

    /** A new JVM must compile the same code again, so a lane keeps to its group, and joins another lane's last. */
    private Optional<Job> choose(Sharing sharing, @Nullable Job previous) {
        return first(sharing, job -> previous != null && job.group().equals(previous.group()))
                .or(() -> first(sharing, job -> !isRunning(job.group(), sharing)))
                .or(() -> first(sharing, _ -> true));
    }

    private boolean isRunning(Object group, Sharing sharing) {
        return running.stream()
                .anyMatch(job -> job.sharing() == sharing && job.group().equals(group));
    }

    private Optional<Job> first(Sharing sharing, Predicate<Job> wanted) {
        return waiting.stream()
                .filter(job -> job.sharing() == sharing && wanted.test(job))
                .findFirst();
    }
}
