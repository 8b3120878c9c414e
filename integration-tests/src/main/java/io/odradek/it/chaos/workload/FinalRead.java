package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Reads a topic's final content after all writes have stopped, and checks that the other readers get that far. All
 * faults are repaired by then, so a reader that does not is reported as a failure.
 */
record FinalRead(HistoryRecorder recorder, Map<Partition, Long> ends) {
    static FinalRead perform(
            List<Partition> partitions, Map<String, Object> settings, Duration timeout, HistoryRecorder recorder) {
        var ends = new HashMap<Partition, Long>();
        try {
            for (var poll : new FullTopicReader(settings).read(partitions, timeout)) {
                recorder.last(poll);
                int count = poll.offsets().length;
                ends.put(poll.partition(), count == 0 ? 0 : poll.offsets()[count - 1] + 1);
            }
        } catch (RuntimeException e) {
            recorder.addFailure("the final read of " + partitions + " failed: " + e);
        }
        return new FinalRead(recorder, ends);
    }

    /** Waits for all readers under one deadline. */
    void await(Map<String, ReadProgress> all, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!all.values().stream().allMatch(p -> p.reached(ends)) && System.nanoTime() < deadline) {
            try {
                TimeUnit.MILLISECONDS.sleep(50);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
        all.forEach((name, progress) -> {
            if (!progress.reached(ends)) {
                recorder.addFailure("%s did not read to %s within %d s of the end, only to %s"
                        .formatted(name, ends, timeout.toSeconds(), progress));
            }
        });
    }
}
