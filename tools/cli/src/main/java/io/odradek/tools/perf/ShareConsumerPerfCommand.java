package io.odradek.tools.perf;

import io.odradek.tools.cli.Launcher;
import java.text.DateFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-share-consumer-perf-test.sh}: measures share consumer throughput. */
@Command(
        name = "kafka-share-consumer-perf-test.sh",
        description = "Consume records in a share group as fast as possible and report the throughput.")
public final class ShareConsumerPerfCommand extends ConsumerPerfTool {

    @Option(names = "--topic", required = true, paramLabel = "<topic>", description = "The topic to read.")
    private String topic = "";

    @Option(names = "--group", paramLabel = "<group>", description = "Join this share group (perf-share-consumer).")
    private String group = "perf-share-consumer";

    @Option(names = "--threads", paramLabel = "<n>", description = "The number of share consumers (default: 1).")
    private int threads = 1;

    @Option(
            names = "--fetch-size",
            paramLabel = "<bytes>",
            description = "The bytes to fetch per request (default: 1048576).")
    private int fetchSize = 1 << 20;

    @Option(names = "--show-detailed-stats", description = "Print statistics every --reporting-interval.")
    private boolean detailed;

    @Option(names = "--show-consumer-stats", description = "Print each consumer's statistics at the end.")
    private boolean perConsumerStats;

    @Option(names = "--print-metrics", description = "Show the consumers' metrics at the end.")
    private boolean printMetrics;

    /** The final counters and metrics of one consumer. */
    private record ConsumerResult(ConsumerProgress end, List<String> metrics) {}

    public static void main(String[] args) {
        Launcher.runAndExit(new ShareConsumerPerfCommand(), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException {
        require(threads > 0, "--threads should be greater than zero.");
        long wanted = check();
        DateFormat format = format();
        Properties settings = settings(group);
        set(settings, ConsumerConfig.FETCH_MAX_BYTES_CONFIG, "fetch-size", fetchSize);
        if (!hideHeader) {
            out().println(ConsumerProgress.SHARE_HEADER);
        }
        var loop = new ShareConsumerPerfLoop(wanted, timeoutMs, intervalMs);
        List<Future<ConsumerResult>> results = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            IntStream.rangeClosed(1, threads)
                    .forEach(number -> results.add(pool.submit(() -> read(loop, settings, number))));
        }
        ConsumerProgress all = loop.start();
        for (int i = 0; i < threads; i++) {
            ConsumerProgress end = results.get(i).get().end();
            all = new ConsumerProgress(
                    Math.max(all.atMs(), end.atMs()), all.bytes() + end.bytes(), all.records() + end.records(), 0);
            if (perConsumerStats) {
                out().printf(
                                "Share consumer %d having client id %s consumption metrics- %s%n",
                                i + 1, clientId(settings, i + 1), end.shareLine(loop.start(), format));
            }
        }
        if (!loop.hasEnough()) {
            out().printf(TOO_FEW, timeoutMs);
        }
        out().println(all.shareLine(loop.start(), format));
        for (Future<ConsumerResult> result : results) {
            result.get().metrics().forEach(out()::println);
        }
        return 0;
    }

    private ConsumerResult read(ShareConsumerPerfLoop loop, Properties common, int number) {
        DateFormat format = format();
        Properties settings = new Properties();
        settings.putAll(common);
        settings.setProperty(ConsumerConfig.CLIENT_ID_CONFIG, clientId(common, number));
        try (var consumer =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            ConsumerProgress end = loop.run(consumer, (last, now) -> {
                if (detailed) {
                    out().println(now.shareLine(last, format) + " for share consumer " + number);
                }
            });
            // Closing without a commit would release the last records to the group.
            consumer.commitSync();
            return new ConsumerResult(
                    end, printMetrics ? MetricsText.lines(consumer.metrics().values()) : List.of());
        }
    }

    private String clientId(Properties settings, int number) {
        String id = settings.getProperty(ConsumerConfig.CLIENT_ID_CONFIG, "perf-share-consumer-client");
        return threads == 1 ? id : id + "-" + number;
    }
}
