package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.ShutdownHooks;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-console-share-consumer.sh}: records of a share group become lines of standard output (KIP-932). */
@Command(
        name = "kafka-console-share-consumer.sh",
        description = "Read a topic as a member of a share group, print its records and acknowledge them.")
public final class ConsoleShareConsumerCommand extends Tool {
    private static final int SHUTDOWN_TIMEOUT_SECONDS = 10;
    private static final String NAME = "console-share-consumer";

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers. Required.")
    private String bootstrapServer = "";

    @Option(names = "--topic", paramLabel = "<topic>", description = "The topic to read. Required.")
    private String topic = "";

    @Option(names = "--group", paramLabel = "<group>", description = "Join this share group (console-share-consumer).")
    private @Nullable String group;

    @Option(names = "--max-messages", paramLabel = "<n>", description = "Stop after this many records.")
    private long maxMessages = -1;

    @Option(names = "--timeout-ms", paramLabel = "<ms>", description = "Stop if no record arrives for this long.")
    private long timeoutMs = -1;

    @Option(
            names = "--reject",
            description = "Reject each record instead of accepting it, so that it is not redelivered.")
    private boolean reject;

    @Option(
            names = "--release",
            description = "Release each record instead of accepting it, so that it is redelivered.")
    private boolean release;

    @Option(
            names = "--reject-message-on-error",
            description = "Reject a record that cannot be formatted instead of failing.")
    private boolean rejectOnError;

    @Mixin
    private final ConsoleOptions console = new ConsoleOptions();

    @Option(names = "--consumer-config", hidden = true)
    private @Nullable Path consumerConfig;

    @Option(names = "--enable-systest-events", hidden = true)
    private boolean systestEvents;

    private long processed;

    public static void main(String[] args) {
        Launcher.runAndExit(new ConsoleShareConsumerCommand(), args);
    }

    @Override
    public Integer call() {
        require(isGiven("topic"), "--topic is a required argument");
        require(isGiven("bootstrap-server"), "Missing required argument \"[bootstrap-server]\"");
        require(!(reject && release), "At most one of --reject and --release may be specified.");
        requireNotBoth("consumer-property", "command-property");
        requireNotBoth("consumer-config", "command-config");
        requireNotBoth("property", "formatter-property");
        Properties settings = settings();
        MessageFormatter lines = console.formatter(out());
        CountDownLatch finished = new CountDownLatch(1);
        try (lines;
                var consumer =
                        new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            ShutdownHooks.stopGracefully(consumer::wakeup, finished, SHUTDOWN_TIMEOUT_SECONDS);
            consumer.subscribe(List.of(topic));
            consume(consumer, lines);
        } finally {
            err().printf("Processed a total of %d messages%n", processed);
            if (systestEvents) {
                out().println("shutdown_complete");
            }
            finished.countDown();
        }
        return 0;
    }

    /** Records that were fetched but not printed are released when the consumer closes. */
    private void consume(ShareConsumer<byte[], byte[]> consumer, MessageFormatter lines) {
        Duration pollTimeout = Duration.ofMillis(timeoutMs < 0 ? Long.MAX_VALUE : timeoutMs);
        try {
            while (processed != maxMessages) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(pollTimeout);
                if (records.isEmpty() && timeoutMs >= 0) {
                    return;
                }
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    processed++;
                    AcknowledgeType ackType = print(record, lines);
                    // checkError() flushes, so that no record is acknowledged before it is written.
                    if (System.out.checkError()) {
                        err().println("Unable to write to standard out, closing consumer.");
                        return;
                    }
                    consumer.acknowledge(record, ackType);
                    if (processed == maxMessages) {
                        return;
                    }
                }
            }
        } catch (WakeupException e) {
            // Ctrl-C, the usual way to stop.
        }
    }

    private AcknowledgeType print(ConsumerRecord<byte[], byte[]> record, MessageFormatter lines) {
        try {
            lines.writeTo(record, System.out);
        } catch (RuntimeException e) {
            if (!rejectOnError || SchemaFormatter.isRegistryFailure(e)) {
                throw e;
            }
            err().printf(
                            "Rejecting the record at %s-%d offset %d, which cannot be formatted: %s%n",
                            record.topic(), record.partition(), record.offset(), Launcher.errorMessage(e));
            return AcknowledgeType.REJECT;
        }
        if (reject) {
            return AcknowledgeType.REJECT;
        }
        return release ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
    }

    private void requireNotBoth(String old, String name) {
        require(
                !(isGiven(old) && isGiven(name)),
                "Options --%s and --%s cannot be specified together.".formatted(old, name));
    }

    private Properties settings() {
        Properties settings = console.client(out(), "consumer-config", consumerConfig);
        String configured = settings.getProperty(ConsumerConfig.GROUP_ID_CONFIG);
        require(
                group == null || configured == null || group.equals(configured),
                "The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer-config') do not match. Detected group ids: '%s', '%s'"
                        .formatted(configured, group));
        settings.putIfAbsent(ConsumerConfig.GROUP_ID_CONFIG, group == null ? NAME : group);
        settings.putIfAbsent(ConsumerConfig.CLIENT_ID_CONFIG, NAME);
        settings.setProperty(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        settings.setProperty(ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG, "explicit");
        return settings;
    }
}
