package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.history.Partition;
import io.odradek.it.history.WriterHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** Measures the gaps during which no write to a partition was acknowledged. */
final class AckGaps {
    /** Enough for a node to restart and for clients to notice, on a machine of normal speed. */
    private static final long MIN_TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The tolerance is this multiple of the cluster's startup time, if that is larger. */
    private static final int STARTUP_TIME_FACTOR = 4;

    private final Map<Partition, long[]> acknowledged = new HashMap<>();

    /**
     * @param topic the topic to measure; the others are too short-lived
     */
    AckGaps(List<WriterHistory> writers, String topic) {
        Map<Partition, List<LongStream>> times = new HashMap<>();
        for (WriterHistory writer : writers) {
            if (writer.partition().topic().equals(topic)) {
                times.computeIfAbsent(writer.partition(), p -> new ArrayList<>())
                        .add(LongStream.range(0, writer.count())
                                .filter(i -> writer.isAcknowledged((int) i))
                                .map(i -> writer.responseNanos((int) i)));
            }
        }
        times.forEach((partition, streams) -> acknowledged.put(
                partition, streams.stream().flatMapToLong(s -> s).sorted().toArray()));
    }

    /**
     * Describes the partitions that stalled for longer than the tolerance. Only time without an active fault counts.
     *
     * @param startNanos the cluster's startup time, before any fault
     */
    List<String> stalls(List<FaultRecord> faults, long startNanos, long fromNanos, long toNanos) {
        long tolerance = Math.max(MIN_TOLERANCE_NANOS, STARTUP_TIME_FACTOR * startNanos);
        var found = new ArrayList<String>();
        acknowledged.forEach((partition, times) -> {
            long previous = fromNanos;
            for (int i = 0; i <= times.length; i++) {
                long next = i == times.length ? toNanos : Math.min(times[i], toNanos);
                long faultFree = next - previous - faultyNanos(faults, previous, next);
                if (faultFree > tolerance) {
                    found.add("%s accepted no write for %d s from second %d on, including %d s without an active fault"
                            .formatted(
                                    partition,
                                    seconds(next - previous),
                                    seconds(previous - fromNanos),
                                    seconds(faultFree)));
                }
                previous = Math.max(previous, next);
            }
        });
        return found;
    }

    private static long seconds(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos);
    }

    /** The part of the window during which a fault was active. */
    private static long faultyNanos(List<FaultRecord> faults, long from, long to) {
        long total = 0;
        long counted = from;
        for (FaultRecord fault : faults.stream()
                .sorted(Comparator.comparingLong(FaultRecord::beganNanos))
                .toList()) {
            long begin = Math.max(counted, fault.beganNanos());
            long end = Math.min(to, fault.endedNanos());
            if (end > begin) {
                total += end - begin;
                counted = end;
            }
        }
        return total;
    }

    /** The longest gap of any partition within the window. */
    long longestMs(long fromNanos, long toNanos) {
        return acknowledged.values().stream()
                        .mapToLong(times -> longestNanos(times, fromNanos, toNanos))
                        .max()
                        .orElse(0)
                / 1_000_000;
    }

    private static long longestNanos(long[] times, long from, long to) {
        long longest = 0;
        long previous = from;
        for (long at : times) {
            if (at >= to) {
                break;
            }
            if (at > from) {
                longest = Math.max(longest, at - previous);
                previous = at;
            }
        }
        return Math.max(longest, to - previous);
    }
}
