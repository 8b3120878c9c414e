package io.odradek.tools.console;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.ShutdownHooks;
import io.odradek.tools.cli.Tool;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-console-consumer.sh}: prints records to standard output.
 *
 * <p>Without {@code --group} it joins a group with a random name and commits no offsets.
 */
@Command(name = "kafka-console-consumer.sh", description = "Read topics and print their records to standard output.")
public class ConsoleConsumerCommand extends Tool {
    private static final int SHUTDOWN_TIMEOUT_SECONDS = 10;

    private static final int OUTPUT_BUFFER_BYTES = 64 << 10;
    private static final int RANDOM_GROUPS = 100_000;

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers. Required.")
    private String bootstrapServer = "";

    @Option(names = "--topic", paramLabel = "<topic>", description = "The topic to read.")
    private @Nullable String topic;

    @Option(names = "--include", paramLabel = "<regex>", description = "A regular expression for the topics to read.")
    private @Nullable String include;

    @Option(
            names = "--partition",
            paramLabel = "<n>",
            description = "Read only this partition; from its end unless --offset is given.")
    private @Nullable Integer partition;

    @Option(
            names = "--offset",
            paramLabel = "<offset>",
            description = "The start offset in --partition: a number, earliest or latest (default: latest).")
    private @Nullable String offset;

    @Option(names = "--from-beginning", description = "Start from the earliest offset instead of the latest.")
    private boolean fromBeginning;

    @Option(
            names = "--group",
            paramLabel = "<group>",
            description = "Join this consumer group (console-consumer-<random number>).")
    private @Nullable String group;

    @Option(names = "--max-messages", paramLabel = "<n>", description = "Stop after this many records.")
    private long maxMessages = -1;

    @Option(names = "--timeout-ms", paramLabel = "<ms>", description = "Stop if no record arrives for this long.")
    private long timeoutMs = -1;

    @Option(
            names = "--isolation-level",
            paramLabel = "<level>",
            description = "read_committed skips aborted and open transactions (default: read_uncommitted).")
    private String isolationLevel = "read_uncommitted";

    @Mixin
    private final ConsoleOptions console;

    @Option(names = "--consumer.config", hidden = true)
    private @Nullable Path consumerConfig;

    @Option(
            names = "--skip-message-on-error",
            description = "Skip a record that cannot be formatted instead of failing.")
    private boolean skipOnError;

    @Option(names = "--enable-systest-events", hidden = true)
    private boolean systestEvents;

    private long processed;

    public ConsoleConsumerCommand() {
        this.console = new ConsoleOptions();
    }

    ConsoleConsumerCommand(SchemaFormatName format) {
        this.console = new ConsoleOptions(format);
    }

    public static void main(String[] args) {
        Launcher.runAndExit(new ConsoleConsumerCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        Optional<String> validationError = ConsoleConsumerValidator.validationError(this::isGiven, offset);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        MessageFormatter lines = console.formatter(out());
        Properties settings = consumerSettings();
        PrintStream output = new PrintStream(
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUTPUT_BUFFER_BYTES),
                false,
                StandardCharsets.UTF_8);
        CountDownLatch finished = new CountDownLatch(1);
        try (lines) {
            consume(settings, lines, output, finished);
        } finally {
            output.flush();
            err().printf("Processed a total of %d messages%n", processed);
            finished.countDown();
        }
        if (systestEvents) {
            out().println("shutdown_complete");
        }
        return 0;
    }

    private void consume(Properties settings, MessageFormatter lines, PrintStream output, CountDownLatch finished) {
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            ShutdownHooks.stopGracefully(consumer::wakeup, finished, SHUTDOWN_TIMEOUT_SECONDS);
            begin(consumer);
            ConsoleConsumerLoop loop =
                    new ConsoleConsumerLoop(consumer, lines, output, err(), maxMessages, timeoutMs, skipOnError);
            loop.run(() -> processed++);
        }
    }

    /** Subscribes or assigns the consumer. */
    private void begin(KafkaConsumer<byte[], byte[]> consumer) {
        String from = topic;
        if (from != null && partition != null) {
            TopicPartition only = new TopicPartition(from, partition);
            PartitionCheck.requireExists(consumer, only);
            consumer.assign(List.of(only));
            seek(consumer, only);
        } else if (from != null) {
            consumer.subscribe(List.of(from));
        } else {
            consumer.subscribe(Pattern.compile(String.valueOf(include)));
        }
    }

    private void seek(KafkaConsumer<byte[], byte[]> consumer, TopicPartition only) {
        String where = offset == null ? (fromBeginning ? "earliest" : "latest") : offset;
        if (where.equalsIgnoreCase("earliest")) {
            consumer.seekToBeginning(List.of(only));
        } else if (where.equalsIgnoreCase("latest")) {
            consumer.seekToEnd(List.of(only));
        } else {
            consumer.seek(only, Long.parseLong(where));
        }
    }

    private Properties consumerSettings() {
        Properties properties = console.client(out(), "consumer.config", consumerConfig);
        properties.setProperty(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        properties.setProperty(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolationLevel);
        properties.putIfAbsent(ConsumerConfig.CLIENT_ID_CONFIG, "console-consumer");
        setStart(properties);
        setGroup(properties);
        return properties;
    }

    private void setStart(Properties properties) {
        String reset = properties.getProperty(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG);
        if (fromBeginning && reset != null && !reset.equals("earliest")) {
            throw usage(
                    "Can't simultaneously specify --from-beginning and 'auto.offset.reset=%s', please remove one option"
                            .formatted(reset));
        }
        properties.putIfAbsent(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, fromBeginning ? "earliest" : "latest");
    }

    private void setGroup(Properties properties) {
        String configured = properties.getProperty(ConsumerConfig.GROUP_ID_CONFIG);
        if (group != null && configured != null && !group.equals(configured)) {
            throw usage(
                    "The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer.config') do not match. Detected group ids: '%s', '%s'"
                            .formatted(configured, group));
        }
        if (group != null) {
            properties.setProperty(ConsumerConfig.GROUP_ID_CONFIG, group);
        } else if (configured == null) {
            properties.putIfAbsent(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
            if (partition == null) {
                int number = ThreadLocalRandom.current().nextInt(RANDOM_GROUPS);
                properties.setProperty(ConsumerConfig.GROUP_ID_CONFIG, "console-consumer-" + number);
            }
        }
    }

    /** Validates the console consumer's {@code --partition}. */
    static final class PartitionCheck {
        private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

        private PartitionCheck() {}

        /** Fails if the topic exists but has no such partition. */
        static void requireExists(Consumer<byte[], byte[]> consumer, TopicPartition partition) {
            List<PartitionInfo> infos = consumer.partitionsFor(partition.topic(), REQUEST_TIMEOUT);
            if (infos != null
                    && !infos.isEmpty()
                    && infos.stream().noneMatch(info -> info.partition() == partition.partition())) {
                throw new CommandException("Topic %s has the partitions 0 to %d; there is no partition %d"
                        .formatted(partition.topic(), infos.size() - 1, partition.partition()));
            }
        }
    }
}
