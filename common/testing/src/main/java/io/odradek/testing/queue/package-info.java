/**
 * The job queue of {@code ./test}. Maven runs a module's tests only after those of its dependencies, and a cluster test
 * spends much of its time waiting, so cores stay idle. Here the test classes of all modules, and CI's other checks, are
 * jobs in one queue, and CPU-bound jobs fill the time in which others wait.
 *
 * <p>Read {@link io.odradek.testing.queue.Job}, then {@code JobQueue} for the order, {@code Lane} and
 * {@code TestWorker} for how a job runs, and {@code QueueMain} for the options.
 */
@NullMarked
package io.odradek.testing.queue;

import org.jspecify.annotations.NullMarked;
