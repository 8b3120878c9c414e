package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import java.text.DateFormat;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-consumer-perf-test.sh}: measures consumer throughput. */
@Command(
        name = "kafka-consumer-perf-test.sh",
        description = "Consume records as fast as possible and report the throughput.")
public final class ConsumerPerfCommand extends ConsumerPerfTool {
    private static final int RANDOM_GROUPS = 100_000;

    @Option(names = "--topic", paramLabel = "<topic>", description = "The topic to read.")
    private @Nullable String topic;

    @Option(names = "--include", paramLabel = "<regex>", description = "A regular expression for the topics to read.")
    private @Nullable String include;

    @Option(
            names = "--group",
            paramLabel = "<group>",
            description = "Join this consumer group (perf-consumer-<random number>).")
    private @Nullable String group;

    @Option(
            names = "--from-latest",
            description = "Without a committed offset, start from the latest offset instead of the earliest.")
    private boolean fromLatest;

    @Option(
            names = "--fetch-size",
            paramLabel = "<bytes>",
            description = "The bytes to fetch per partition and request (default: 1048576).")
    private int fetchSize = 1 << 20;

    @Option(
            names = "--show-detailed-stats",
            description = "Print statistics every --reporting-interval instead of a summary at the end.")
    private boolean detailed;

    @Option(names = "--print-metrics", description = "Show the consumer's metrics at the end.")
    private boolean printMetrics;

    /** Legacy options, which had no effect in their last Kafka releases either. */
    @Option(
            names = {"--threads", "--num-fetch-threads"},
            hidden = true)
    private @Nullable Integer threads;

    public static void main(String[] args) {
        Launcher.runAndExit(new ConsumerPerfCommand(), args);
    }

    @Override
    public Integer call() {
        requireOne("topic", "include");
        long wanted = check();
        if (threads != null) {
            err().println("--threads and --num-fetch-threads are ignored: the test uses one thread.");
        }
        DateFormat format = format();
        Properties settings = settings();
        if (!hideHeader) {
            out().println(detailed ? ConsumerProgress.DETAILED_HEADER : ConsumerProgress.HEADER);
        }
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            ConsumerPerfLoop loop = new ConsumerPerfLoop();
            if (topic != null) {
                consumer.subscribe(List.of(topic), loop);
            } else {
                consumer.subscribe(pattern(), loop);
            }
            ConsumerProgress end = loop.run(consumer, wanted, timeoutMs, intervalMs, (last, now) -> {
                if (detailed) {
                    out().println(now.detailedLine(last, format));
                }
            });
            if (end.records() < wanted) {
                out().printf(TOO_FEW, timeoutMs);
            }
            if (!detailed) {
                out().println(end.line(loop.start(), format));
            }
            if (printMetrics) {
                MetricsText.lines(consumer.metrics().values()).forEach(out()::println);
            }
        }
        return 0;
    }

    private Pattern pattern() {
        try {
            return Pattern.compile(String.valueOf(include));
        } catch (PatternSyntaxException e) {
            throw new CommandException("%s is an invalid regex: %s".formatted(include, e.getDescription()), e);
        }
    }

    private Properties settings() {
        Properties settings = settings(
                group == null ? "perf-consumer-" + ThreadLocalRandom.current().nextInt(RANDOM_GROUPS) : group);
        set(settings, ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, "fetch-size", fetchSize);
        set(settings, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "from-latest", fromLatest ? "latest" : "earliest");
        settings.putIfAbsent(ConsumerConfig.CLIENT_ID_CONFIG, "perf-consumer-client");
        return settings;
    }
}
