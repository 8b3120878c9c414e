package io.odradek.broker.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The scheduler on real threads. */
final class FairSchedulerTest {
    private record Task(String topic, BooleanSupplier step, CountDownLatch finished) implements FairScheduler.Task {
        @Override
        public boolean run(long untilNanos) {
            return step.getAsBoolean();
        }

        @Override
        public void onFinished() {
            finished.countDown();
        }
    }

    @Test
    void aTopicWhoseRecordsNeverEndLeavesAThreadToTheOthers() throws InterruptedException {
        var released = new CompletableFuture<Boolean>();
        var stuck = new CountDownLatch(10);
        var other = new CountDownLatch(1);
        try (ExecutorService pool = Executors.newFixedThreadPool(3)) {
            var scheduler = new FairScheduler(pool, 3, System::nanoTime);
            scheduler.submit(Collections.nCopies(10, new Task("stuck", released::join, stuck)));
            scheduler.submit(List.of(new Task("other", () -> true, other)));
            boolean finished = other.await(30, TimeUnit.SECONDS);
            released.complete(true);
            assertTrue(finished);
            assertTrue(stuck.await(30, TimeUnit.SECONDS));
        }
    }

    @Test
    void everyTaskOfConcurrentSubmittersFinishes() throws InterruptedException {
        int tasks = 20_000;
        var finished = new CountDownLatch(tasks);
        var steps = new AtomicInteger();
        try (ExecutorService pool = Executors.newFixedThreadPool(4)) {
            var scheduler = new FairScheduler(pool, 4, System::nanoTime);
            IntStream.range(0, tasks).parallel().forEach(i -> {
                int[] left = {3};
                BooleanSupplier step = () -> steps.incrementAndGet() > 0 && --left[0] == 0;
                scheduler.submit(List.of(new Task("t" + i % 5, step, finished)));
            });
            assertTrue(finished.await(30, TimeUnit.SECONDS));
        }
        assertEquals(3 * tasks, steps.get());
    }
}
