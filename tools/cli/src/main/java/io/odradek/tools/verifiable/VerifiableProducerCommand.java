package io.odradek.tools.verifiable;

import io.odradek.tools.cli.BoundedProducer;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.ShutdownHooks;
import io.odradek.tools.cli.Tool;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-verifiable-producer.sh}: produces increasing integers, and prints as JSON which were acknowledged. */
@Command(
        name = "kafka-verifiable-producer.sh",
        description = "Produce increasing integers to a topic, and print as JSON which were acknowledged.")
public final class VerifiableProducerCommand extends Tool {
    private static final int SHUTDOWN_TIMEOUT_SECONDS = 30;

    private static final Set<String> ACKS = Set.of("0", "1", "-1", "all");

    @Option(
            names = "--bootstrap-server",
            required = true,
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers. Required.")
    private String bootstrapServer = "";

    @Option(names = "--topic", required = true, paramLabel = "<topic>", description = "The topic. Required.")
    private String topic = "";

    @Option(
            names = "--max-messages",
            paramLabel = "<n>",
            description = "The number of records to produce; -1 for no limit (default: -1).")
    private long maxMessages = -1;

    @Option(
            names = "--throughput",
            paramLabel = "<n>",
            description = "The approximate maximum of records per second; -1 for no limit (default: -1).")
    private long throughput = -1;

    @Option(names = "--acks", paramLabel = "<acks>", description = "0, 1 or -1 (-1).")
    private String acks = "-1";

    @Option(
            names = "--message-create-time",
            paramLabel = "<ms>",
            description = "The timestamp of the first record in epoch milliseconds, from which later ones"
                    + " advance; -1 for the current time (default: -1).")
    private long createTimeMs = -1;

    @Option(
            names = "--value-prefix",
            paramLabel = "<prefix>",
            description = "A prefix for each value, separated by a dot.")
    private @Nullable String valuePrefix;

    @Option(
            names = "--repeating-keys",
            paramLabel = "<n>",
            description = "Give records keys that cycle from 0 to n - 1.")
    private @Nullable Integer repeatingKeys;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the producer.")
    private @Nullable Path commandConfig;

    @Option(names = "--producer.config", hidden = true)
    private @Nullable Path producerConfig;

    private final AtomicLong acked = new AtomicLong();
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);

    public static void main(String[] args) {
        Launcher.runAndExit(new VerifiableProducerCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!ACKS.contains(acks)) {
            throw usage("--acks %s: choose from 0, 1, -1".formatted(acks));
        }
        if (repeatingKeys != null && repeatingKeys < 1) {
            throw usage("--repeating-keys %d: must be at least 1".formatted(repeatingKeys));
        }
        EventLog log = new EventLog(out(), System::currentTimeMillis);
        Properties settings = settings();
        long startNanos = System.nanoTime();
        long sent;
        log.event("startup_complete");
        try {
            BoundedProducer producer = BoundedProducer.open(settings);
            try (producer) {
                ShutdownHooks.stopGracefully(stop::countDown, finished, SHUTDOWN_TIMEOUT_SECONDS);
                sent = produce(producer, log, startNanos);
            }
            log.event("shutdown_complete");
            double elapsedMs = (System.nanoTime() - startNanos) / 1e6;
            log.event(
                    "tool_data",
                    "sent",
                    sent,
                    "acked",
                    acked.get(),
                    "target_throughput",
                    throughput,
                    "avg_throughput",
                    1000.0 * acked.get() / elapsedMs);
            producer.requireNoFatalError();
        } finally {
            finished.countDown();
        }
        return 0;
    }

    private Properties settings() {
        if (commandConfig != null && producerConfig != null) {
            throw usage("Options --command-config and --producer.config cannot be specified together.");
        }
        if (producerConfig != null) {
            out().println(
                            "Option --producer.config has been deprecated and will be removed in a future version. Use --command-config instead.");
        }
        Properties settings = new Properties();
        settings.setProperty(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        settings.setProperty(ProducerConfig.ACKS_CONFIG, acks);
        // No retries: the purpose of this tool is to report every failed send.
        settings.setProperty(ProducerConfig.RETRIES_CONFIG, "0");
        settings.putAll(PropertyArguments.load(commandConfig == null ? producerConfig : commandConfig));
        return settings;
    }

    /** Returns how many records were handed to the producer. */
    private long produce(BoundedProducer producer, EventLog log, long startNanos) throws InterruptedException {
        SendSchedule schedule = new SendSchedule(throughput, startNanos);
        long sent = 0;
        while (!producer.hasFailed() && (maxMessages < 0 || sent < maxMessages)) {
            long waitNanos = schedule.waitNanos(sent, System.nanoTime());
            if (stop.await(waitNanos, TimeUnit.NANOSECONDS)) {
                break;
            }
            send(producer, log, record(sent, startNanos));
            sent++;
        }
        return sent;
    }

    private ProducerRecord<String, String> record(long number, long startNanos) {
        String key = repeatingKeys == null ? null : String.valueOf(number % repeatingKeys);
        String value = valuePrefix == null ? "" + number : valuePrefix + "." + number;
        Long time =
                createTimeMs < 0 ? null : createTimeMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return new ProducerRecord<>(topic, null, time, key, value);
    }

    private void send(BoundedProducer producer, EventLog log, ProducerRecord<String, String> record)
            throws InterruptedException {
        producer.send(
                new ProducerRecord<>(topic, null, record.timestamp(), bytes(record.key()), bytes(record.value())),
                (metadata, e) -> report(log, record, metadata, e));
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    private void report(
            EventLog log,
            ProducerRecord<String, String> record,
            @Nullable RecordMetadata metadata,
            @Nullable Exception e) {
        if (e != null) {
            log.event(
                    "producer_send_error",
                    "topic",
                    record.topic(),
                    "key",
                    record.key(),
                    "value",
                    record.value(),
                    "exception",
                    e.getClass().toString(),
                    "message",
                    e.getMessage());
        } else if (metadata != null) {
            acked.incrementAndGet();
            log.event(
                    "producer_send_success",
                    "key",
                    record.key(),
                    "value",
                    record.value(),
                    "partition",
                    metadata.partition(),
                    "offset",
                    metadata.offset(),
                    "topic",
                    record.topic());
        }
    }

    /**
     * Computes when each record of the verifiable producer is due, at a constant rate. Pure.
     *
     * @param perSecond negative for no limit; 0 for never
     */
    record SendSchedule(long perSecond, long startNanos) {

        private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

        /** How long to wait before sending the record with this zero-based number. */
        long waitNanos(long number, long nowNanos) {
            if (perSecond < 0) {
                return 0;
            }
            if (perSecond == 0) {
                return Long.MAX_VALUE;
            }
            double dueNanos = (double) number * NANOS_PER_SECOND / perSecond;
            return Math.max(0, (long) dueNanos - (nowNanos - startNanos));
        }
    }
}
