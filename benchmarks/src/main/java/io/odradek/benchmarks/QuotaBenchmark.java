package io.odradek.benchmarks;

import io.odradek.benchmarks.load.WarmClients;
import io.odradek.benchmarks.report.Unit;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Measures the long-run throughput of a producer and a consumer that are throttled by a quota. */
final class QuotaBenchmark implements Benchmark {
    private static final String TOPIC = "limited";
    private static final String CLIENT = "limited";
    private static final int RECORD_BYTES = 1_000;
    private static final int QUOTA_RECORDS = 5_000;

    /** The initial burst allowance is used up by then. */
    private static final int UNMEASURED_SECONDS = 20;

    private static final int SECONDS = 120;

    @Override
    public void run(Trial trial) throws Exception {
        try (ProcessCluster cluster = trial.contender().start(1);
                var threads = Executors.newCachedThreadPool()) {
            cluster.createTopic(TOPIC, 1, 1, Map.of());
            try (var unthrottled = new WarmClients(settings(cluster, "free"), TOPIC)) {
                for (int second = 0; second < SECONDS; second++) {
                    unthrottled.write(QUOTA_RECORDS, RECORD_BYTES);
                }
            }
            setQuotas(cluster);
            var written = threads.submit(() -> written(cluster));
            var read = threads.submit(() -> read(cluster));
            trial.add("written with a quota of 5 MB/s", Unit.MB_PER_SECOND, written.get());
            trial.add("read with a quota of 5 MB/s", Unit.MB_PER_SECOND, read.get());
        }
    }

    private static void setQuotas(ProcessCluster cluster) throws Exception {
        double rate = (double) QUOTA_RECORDS * RECORD_BYTES;
        var quotas = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, CLIENT)),
                List.of(
                        new ClientQuotaAlteration.Op("producer_byte_rate", rate),
                        new ClientQuotaAlteration.Op("consumer_byte_rate", rate)));
        cluster.admin().alterClientQuotas(List.of(quotas)).all().get();
    }

    private static double written(ProcessCluster cluster) throws Exception {
        int step = QUOTA_RECORDS / 10;
        try (var clients = new WarmClients(settings(cluster, CLIENT), TOPIC)) {
            return megabytesPerSecond(() -> {
                clients.write(step, RECORD_BYTES);
                return step;
            });
        }
    }

    private static double read(ProcessCluster cluster) throws Exception {
        var partition = List.of(new TopicPartition(TOPIC, 0));
        var bytes = new ByteBufferDeserializer();
        try (var consumer = new KafkaConsumer<>(settings(cluster, CLIENT), bytes, bytes)) {
            consumer.assign(partition);
            consumer.seekToBeginning(partition);
            return megabytesPerSecond(
                    () -> consumer.poll(Duration.ofMillis(100)).count());
        }
    }

    /**
     * Returns the slope of the least-squares line through the cumulative totals of each second. A server may admit
     * traffic in bursts, so a rate taken from only two points would depend on where they fall between bursts.
     *
     * @param step performs a small amount of work and returns the number of records
     */
    private static double megabytesPerSecond(Callable<Integer> step) throws Exception {
        double middle = (UNMEASURED_SECONDS + SECONDS) / 2.0;
        double covariance = 0;
        double squares = 0;
        long records = 0;
        long start = System.nanoTime();
        for (int second = UNMEASURED_SECONDS; second <= SECONDS; second++) {
            while (System.nanoTime() - start < second * 1_000_000_000L) {
                records += step.call();
            }
            covariance += (second - middle) * records;
            squares += (second - middle) * (second - middle);
        }
        return covariance / squares * RECORD_BYTES / 1e6;
    }

    private static Properties settings(ProcessCluster cluster, String client) {
        var settings = new Properties();
        settings.put("bootstrap.servers", cluster.bootstrap());
        settings.put("client.id", client);
        return settings;
    }
}
