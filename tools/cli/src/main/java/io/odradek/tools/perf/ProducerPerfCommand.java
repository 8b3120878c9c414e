package io.odradek.tools.perf;

import io.odradek.tools.cli.BoundedProducer;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TextArgument;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.perf.ProducerPerfLoop.ThroughputThrottler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-producer-perf-test.sh}: measures producer throughput and latency. */
@Command(
        name = "kafka-producer-perf-test.sh",
        description = "Send records at a target rate and report the throughput and latency.")
public final class ProducerPerfCommand extends Tool {
    private static final long TRANSACTION_MS = 3000;

    /** The values of {@code --key-distribution}. */
    private enum KeyDistribution {
        NONE,
        RANGE,
        RANDOM
    }

    @Mixin
    private final ClientOptions client = new ClientOptions();

    @Option(names = "--topic", required = true, paramLabel = "<topic>", description = "The topic. Required.")
    private String topic = "";

    @Option(
            names = "--num-records",
            required = true,
            paramLabel = "<n>",
            description = "The number of records to send. Required.")
    private long records;

    @Option(
            names = "--throughput",
            required = true,
            paramLabel = "<n>",
            description = "The approximate maximum of records per second; -1 for no limit. Required.")
    private double throughput;

    @Option(
            names = "--record-size",
            paramLabel = "<bytes>",
            description = "Records of random capital letters. This, --payload-file or --payload-monotonic is required.")
    private @Nullable Integer recordSize;

    @Option(
            names = "--payload-file",
            paramLabel = "<file>",
            description = "A text file; each record is a randomly chosen part of it.")
    private @Nullable Path payloadFile;

    @Option(
            names = "--payload-delimiter",
            paramLabel = "<regex>",
            description = "The delimiter of the parts of --payload-file (default: line breaks).")
    private String delimiter = "\\r?\\n";

    @Option(names = "--payload-monotonic", description = "Use increasing integers from 0 as values.")
    private boolean monotonic;

    @Option(
            names = "--key-distribution",
            paramLabel = "none|range|random",
            description = "Use numbers below --record-key-range as keys, round-robin or at random (default: none).")
    private KeyDistribution keys = KeyDistribution.NONE;

    @Option(names = "--record-key-range", paramLabel = "<n>", description = "The number of distinct keys.")
    private @Nullable Long keyRange;

    @Option(names = "--random-seed", paramLabel = "<n>", description = "The same seed gives the same records (0).")
    private long seed;

    @Option(
            names = "--warmup-records",
            paramLabel = "<n>",
            description = "Print a second summary that excludes this many initial records.")
    private long warmup;

    @Option(
            names = "--reporting-interval",
            paramLabel = "<ms>",
            description = "The interval between progress lines (default: 5000).")
    private long intervalMs = 5000;

    @Option(names = "--print-metrics", description = "Show the producer's metrics at the end.")
    private boolean printMetrics;

    @Option(names = "--transactional-id", paramLabel = "<id>", description = "Send in transactions, with this id.")
    private @Nullable String transactionalId;

    @Option(
            names = "--transaction-duration-ms",
            paramLabel = "<ms>",
            description = "Send in transactions of this duration (default: 3000).")
    private @Nullable Long transactionMs;

    @Option(names = "--producer.config", hidden = true)
    private @Nullable Path producerConfig;

    @Option(names = "--producer-props", arity = "1..*", hidden = true)
    private final List<String> producerProperties = new ArrayList<>();

    public static void main(String[] args) {
        Launcher.runAndExit(new ProducerPerfCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        check();
        Properties settings = settings();
        boolean transactional = settings.containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        long lastsMs = transactionMs == null ? TRANSACTION_MS : transactionMs;
        ProducerPerfLoop loop = new ProducerPerfLoop(
                topic, records, new ThroughputThrottler(throughput), keys(), values(), transactional ? lastsMs : 0);
        if (warmup > 0) {
            out().printf(
                            "Warmup first %d records. Steady state results will print after the complete test summary.%n",
                            warmup);
        }
        try (BoundedProducer producer = BoundedProducer.open(settings)) {
            ProducerPerfStats report = new ProducerPerfStats(
                    out(), err(), intervalMs, warmup, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            loop.run(producer, report);
            if (report.hasOnlyFailures()) {
                // The buffered records would fail too, so do not wait for them.
                producer.client().close(Duration.ZERO);
            }
            boolean allWritten = report.end();
            if (printMetrics) {
                MetricsText.lines(producer.client().metrics().values()).forEach(out()::println);
            }
            producer.requireNoFatalError();
            return allWritten ? 0 : 1;
        }
    }

    private void check() {
        require(records > 0, "--num-records should be greater than zero.");
        require(
                throughput != 0 && !Double.isNaN(throughput),
                "--throughput should be greater than zero, or -1 for no limit.");
        long payloads = Stream.of(recordSize != null, payloadFile != null, monotonic)
                .filter(given -> given)
                .count();
        require(payloads > 0, "one of the arguments --record-size --payload-file --payload-monotonic is required");
        require(payloads == 1, "only one of the arguments --record-size --payload-file --payload-monotonic is allowed");
        require(recordSize == null || recordSize > 0, "--record-size should be greater than zero.");
        require(warmup >= 0, "--warmup-records should not be negative.");
        require(
                warmup < records,
                "The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records.");
        require(intervalMs > 0, "--reporting-interval should be greater than zero.");
        require(transactionMs == null || transactionMs > 0, "--transaction-duration-ms should be greater than zero.");
        require(keyRange == null || keyRange > 0, "--record-key-range should be greater than zero.");
        require(
                keyRange != null || keys == KeyDistribution.NONE,
                "--record-key-range is required when --key-distribution is 'range' or 'random'.");
        require(
                keyRange == null || keys != KeyDistribution.NONE,
                "--key-distribution must be 'range' or 'random' when --record-key-range is specified.");
        requireOne("command-config", "producer.config");
        requireOne("command-property", "producer-props");
        require(
                Stream.of("bootstrap-server", "command-property", "producer-props", "producer.config", "command-config")
                        .anyMatch(this::isGiven),
                "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or --command-config must be specified.");
    }

    private void requireOne(String name, String old) {
        require(!isGiven(name) || !isGiven(old), "--%s and --%s cannot be specified together.".formatted(name, old));
        if (isGiven(old)) {
            out().printf(
                            "Option --%s has been deprecated and will be removed in a future version. Use --%s instead.%n",
                            old, name);
        }
    }

    private Properties settings() {
        Properties settings = client.settings(producerConfig, producerProperties);
        settings.putIfAbsent(ProducerConfig.CLIENT_ID_CONFIG, "perf-producer-client");
        if (transactionalId != null) {
            settings.setProperty(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        } else if (transactionMs != null) {
            settings.putIfAbsent(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "performance-producer-" + Uuid.randomUuid());
        }
        return settings;
    }

    private @Nullable Payloads keys() {
        long range = keyRange == null ? 0 : keyRange;
        return switch (keys) {
            case NONE -> null;
            case RANGE -> Payloads.cycle(range);
            case RANDOM -> Payloads.anyBelow(range, new SplittableRandom(~seed));
        };
    }

    private Payloads values() {
        SplittableRandom random = new SplittableRandom(seed);
        if (payloadFile != null) {
            return Payloads.anyOf(read(payloadFile), random);
        }
        return recordSize == null ? Payloads.numbers() : Payloads.random(recordSize, random);
    }

    private List<byte[]> read(Path file) {
        out().println("Reading payloads from: " + file.toAbsolutePath());
        String text = TextArgument.read(file);
        if (text.isEmpty()) {
            throw new CommandException("The payload file %s is empty".formatted(file));
        }
        List<byte[]> payloads = Payloads.split(text, delimiter);
        if (payloads.isEmpty()) {
            throw new CommandException("The payload file %s has nothing but delimiters".formatted(file));
        }
        out().println("Number of records read: " + payloads.size());
        return payloads;
    }
}
