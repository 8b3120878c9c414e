package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-consumer-perf-test.sh}: measures consumer throughput. */
@Command(
        name = "kafka-consumer-perf-test.sh",
        description = "Consume records as fast as possible and report the throughput.")
public final class ConsumerPerfCommand extends Tool {
    static final String TOO_FEW =
            "WARNING: Exiting before consuming the expected number of records: timeout (%d ms) exceeded. You can use the --timeout option to increase the timeout.%n";

    private static final int RANDOM_GROUPS = 100_000;

    @Mixin
    private final ClientOptions client = new ClientOptions();

    @Option(names = "--topic", paramLabel = "<topic>", description = "The topic to read.")
    private @Nullable String topic;

    @Option(names = "--include", paramLabel = "<regex>", description = "A regular expression for the topics to read.")
    private @Nullable String include;

    @Option(names = "--num-records", paramLabel = "<n>", description = "The number of records to consume. Required.")
    private @Nullable Long records;

    @Option(names = "--messages", hidden = true)
    private @Nullable Long messages;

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
            names = "--timeout",
            paramLabel = "<ms>",
            description = "Stop if no record arrives for this long (default: 10000).")
    private long timeoutMs = 10_000;

    @Option(
            names = "--fetch-size",
            paramLabel = "<bytes>",
            description = "The bytes to fetch per partition and request (default: 1048576).")
    private int fetchSize = 1 << 20;

    @Option(
            names = "--socket-buffer-size",
            paramLabel = "<bytes>",
            description = "The size of the socket's receive buffer (2097152).")
    private int socketBuffer = 2 << 20;

    @Option(
            names = "--show-detailed-stats",
            description = "Print statistics every --reporting-interval instead of a summary at the end.")
    private boolean detailed;

    @Option(
            names = "--reporting-interval",
            paramLabel = "<ms>",
            description = "How often --show-detailed-stats shows a line (5000).")
    private long intervalMs = 5000;

    @Option(names = "--hide-header", description = "Omit the header line.")
    private boolean hideHeader;

    @Option(
            names = "--date-format",
            paramLabel = "<format>",
            description = "The timestamp format, as a SimpleDateFormat pattern.")
    private String dateFormat = "yyyy-MM-dd HH:mm:ss:SSS";

    @Option(names = "--print-metrics", description = "Show the consumer's metrics at the end.")
    private boolean printMetrics;

    @Option(names = "--consumer.config", hidden = true)
    private @Nullable Path consumerConfig;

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
        check();
        long wanted = records != null ? records : messages != null ? messages : 0;
        DateFormat format = format(dateFormat);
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

    private void check() {
        requireOne("topic", "include");
        requireOne("messages", "num-records");
        if (messages != null) {
            out().println("Warning: --messages is deprecated. Use --num-records instead.");
        }
        require(
                (records == null || records > 0) && (messages == null || messages > 0),
                "--num-records should be greater than zero.");
        require(timeoutMs >= 0, "--timeout should not be negative.");
        require(intervalMs > 0, "Reporting interval must be greater than 0.");
        if (consumerConfig != null) {
            require(
                    !isGiven("command-config"),
                    "Options --command-config and --consumer.config cannot be specified together.");
            out().println("Warning: --consumer.config is deprecated. Use --command-config instead.");
        }
        if (threads != null) {
            err().println("--threads and --num-fetch-threads are ignored: the test uses one thread.");
        }
    }

    private void requireOne(String one, String other) {
        require(
                isGiven(one) != isGiven(other),
                "Exactly one of the following arguments is required: [%s], [%s]".formatted(one, other));
    }

    static DateFormat format(String dateFormat) {
        try {
            return new SimpleDateFormat(dateFormat, Locale.ROOT);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--date-format %s: %s".formatted(dateFormat, e.getMessage()), e);
        }
    }

    private Pattern pattern() {
        try {
            return Pattern.compile(String.valueOf(include));
        } catch (PatternSyntaxException e) {
            throw new CommandException("%s is an invalid regex: %s".formatted(include, e.getDescription()), e);
        }
    }

    /** An explicit option overrides a property, which overrides the option's default. */
    private Properties settings() {
        Properties settings = client.settings(consumerConfig, List.of());
        require(
                settings.containsKey(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG),
                "Missing required argument \"[bootstrap-server]\"");
        int number = ThreadLocalRandom.current().nextInt(RANDOM_GROUPS);
        set(settings, ConsumerConfig.GROUP_ID_CONFIG, "group", group == null ? "perf-consumer-" + number : group);
        set(settings, ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, "fetch-size", fetchSize);
        set(settings, ConsumerConfig.RECEIVE_BUFFER_CONFIG, "socket-buffer-size", socketBuffer);
        set(settings, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "from-latest", fromLatest ? "latest" : "earliest");
        settings.putIfAbsent(ConsumerConfig.CLIENT_ID_CONFIG, "perf-consumer-client");
        settings.putIfAbsent(ConsumerConfig.CHECK_CRCS_CONFIG, "false");
        return settings;
    }

    private void set(Properties settings, String key, String option, Object value) {
        if (isGiven(option) || !settings.containsKey(key)) {
            settings.setProperty(key, value.toString());
        }
    }
}
