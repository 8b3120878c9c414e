package io.odradek.benchmarks.load;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Runs share consumers with default settings. The measurement starts after 10 % of the records, by when all consumers
 * have joined.
 */
public final class ShareConsumerLoad {
    private ShareConsumerLoad() {}

    /**
     * The parameters of a run.
     *
     * @param nodes the ids of the processes whose CPU time is measured
     */
    public record Order(String bootstrap, String group, String topic, int workers, long records, List<Long> nodes) {
        public Report run() {
            return LoadJvm.run(ShareConsumerLoad.class, this, Report.class);
        }
    }

    public record Report(long records, double seconds, double cpuSeconds) {}

    public static void main(String[] args) throws InterruptedException {
        Order order = LoadJvm.read(args[0], Order.class);
        AtomicLong received = new AtomicLong();
        List<Thread> workers = IntStream.range(0, order.workers)
                .mapToObj(_ -> Thread.ofPlatform().start(() -> work(order, received)))
                .toList();
        long before = await(received, order.records / 10);
        long start = System.nanoTime();
        CpuTime cpu = CpuTime.of(order.nodes);
        long records = await(received, order.records) - before;
        System.out.println(LoadJvm.write(new Report(
                records,
                (System.nanoTime() - start) / 1e9,
                CpuTime.of(order.nodes).since(cpu).sum())));
        for (Thread worker : workers) {
            worker.join();
        }
    }

    private static long await(AtomicLong received, long records) throws InterruptedException {
        while (received.get() < records) {
            Thread.sleep(5);
        }
        return received.get();
    }

    private static void work(Order order, AtomicLong received) {
        Map<String, Object> settings = Map.of("bootstrap.servers", order.bootstrap, "group.id", order.group);
        try (var consumer =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(order.topic));
            while (received.get() < order.records) {
                received.addAndGet(consumer.poll(Duration.ofMillis(200)).count());
            }
        } catch (RuntimeException e) {
            LoadJvm.fail(e);
        }
    }
}
