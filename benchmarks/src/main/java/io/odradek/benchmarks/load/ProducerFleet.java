package io.odradek.benchmarks.load;

import io.odradek.benchmarks.load.ApacheTools.ProducerLoad;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Unthrottled producers that run for a given time. They run in this JVM, so that the warm-up of the nodes also warms up
 * the client, and a short measurement does not share the cores with the client's JIT compilation.
 */
public record ProducerFleet(ProducerLoad load, int partitions, int producers, Sending sending, Routing routing) {
    /** From the first response of the last producer to the measurement; the producers' queues fill meanwhile. */
    private static final Duration RAMP_UP = Duration.ofMillis(500);

    /** Smaller than the default of 32 MiB, so that the backlog at the end of a run drains quickly. */
    private static final long BUFFER_BYTES = 4 << 20;

    /** More than a batch holds, so that compression finds no repeated record. */
    private static final int DISTINCT_VALUES = 1_024;

    public enum Sending {
        /** With {@code linger.ms=0}, and waits for each acknowledgement, so every record is one request. */
        SINGLE_RECORD,
        /** Sends until its buffer is full. */
        BATCHED
    }

    public enum Routing {
        /** The client's sticky partitioner. */
        DEFAULT,
        /** Producer i writes to partition i modulo the partition count. */
        FIXED,
        /** Every producer writes to all partitions in turn, as it would with keys. */
        ROUND_ROBIN
    }

    /**
     * @param cpu that of the nodes while the records were measured
     * @param written the records of the whole run, including those before and after the measurement
     */
    public record Report(double perSecond, Latency latency, long records, CpuTime cpu, long written) {
        public double cpuPerRecord() {
            return cpu.sum() / records;
        }
    }

    /** Fails if any record is not acknowledged. */
    public Report run(ProcessCluster cluster, int seconds) throws InterruptedException, ExecutionException {
        return run(cluster, RAMP_UP, seconds);
    }

    /** @param rampUp how long the producers run before the measurement */
    public Report run(ProcessCluster cluster, Duration rampUp, int seconds)
            throws InterruptedException, ExecutionException {
        var run = new Run(this, cluster);
        var senders = new ArrayList<Future<?>>();
        Report report;
        try (var threads = Executors.newCachedThreadPool()) {
            try {
                for (int i = 0; i < producers; i++) {
                    int number = i;
                    senders.add(threads.submit(() -> run.produce(number)));
                }
                report = run.measure(rampUp, seconds);
            } finally {
                run.stopping = true;
            }
        }
        for (Future<?> sender : senders) {
            sender.get();
        }
        run.checkFailure();
        return new Report(report.perSecond, report.latency, report.records, report.cpu, run.written.sum());
    }

    private static final class Run {
        private final ProducerFleet fleet;
        private final ProcessCluster cluster;
        private final Map<String, Object> settings;
        private final Recorder latencies = new Recorder(3);
        private final AtomicInteger connected = new AtomicInteger();
        private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        private final LongAdder written = new LongAdder();
        private volatile boolean stopping;

        Run(ProducerFleet fleet, ProcessCluster cluster) {
            this.fleet = fleet;
            this.cluster = cluster;
            this.settings = cluster.client(
                    fleet.sending == Sending.BATCHED ? Map.of("buffer.memory", BUFFER_BYTES) : Map.of("linger.ms", 0));
            for (String setting : fleet.load.settings()) {
                String[] parts = setting.split("=", 2);
                settings.put(parts[0], parts[1]);
            }
        }

        Report measure(Duration rampUp, int seconds) throws InterruptedException, ExecutionException {
            Await.until(
                    "every producer has a response",
                    Duration.ofMinutes(2),
                    () -> connected.get() == fleet.producers || failure.get() != null);
            Thread.sleep(rampUp);
            CpuTime before = CpuTime.of(cluster);
            latencies.reset();
            long start = System.nanoTime();
            Thread.sleep(Duration.ofSeconds(seconds));
            Histogram measured = latencies.getIntervalHistogram();
            // A cold node can stall for longer than a short run. The stall then counts as part of the run.
            Await.until("a record is acknowledged", Duration.ofMinutes(1), () -> {
                measured.add(latencies.getIntervalHistogram());
                return measured.getTotalCount() > 0 || failure.get() != null;
            });
            double elapsed = (System.nanoTime() - start) / 1e9;
            CpuTime cpu = CpuTime.of(cluster).since(before);
            checkFailure();
            long records = measured.getTotalCount();
            return new Report(records / elapsed, Latency.ofNanos(measured), records, cpu, written.sum());
        }

        void checkFailure() throws ExecutionException {
            Exception cause = failure.get();
            if (cause != null) {
                throw new ExecutionException(cause);
            }
        }

        void produce(int number) {
            byte[][] values = letters(number);
            try {
                var producer = LongRunningClients.producer(cluster, fleet, number, settings);
                producer.send(record(number, 0, values)).get();
                connected.incrementAndGet();
                for (long sent = 1; !stopping; sent++) {
                    long start = System.nanoTime();
                    var response = producer.send(record(number, sent, values), (_, error) -> {
                        if (error == null) {
                            written.increment();
                            latencies.recordValue(System.nanoTime() - start);
                        } else {
                            failure.compareAndSet(null, error);
                        }
                    });
                    if (fleet.sending == Sending.SINGLE_RECORD) {
                        response.get();
                    }
                }
                producer.flush();
            } catch (ExecutionException | InterruptedException | RuntimeException e) {
                failure.compareAndSet(null, e);
            }
        }

        private ProducerRecord<byte[], byte[]> record(int number, long sent, byte[][] values) {
            Integer partition = switch (fleet.routing) {
                case DEFAULT -> null;
                case FIXED -> number % fleet.partitions;
                case ROUND_ROBIN ->
                    (int) (((long) number * fleet.partitions / fleet.producers + sent) % fleet.partitions);
            };
            return new ProducerRecord<>(fleet.load.topic(), partition, null, values[(int) (sent % values.length)]);
        }

        private byte[][] letters(int seed) {
            var random = new SplittableRandom(seed);
            byte[][] values = new byte[DISTINCT_VALUES][fleet.load.recordBytes()];
            for (byte[] value : values) {
                for (int i = 0; i < value.length; i++) {
                    value[i] = (byte) random.nextInt('A', 'Z' + 1);
                }
            }
            return values;
        }
    }
}
