package io.odradek.tools.console;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.console.GroupRecordFormatter.Kind;
import java.io.PrintStream;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.utils.Utils;

/** Finds the formatter that {@code --formatter} names. */
final class Formatters {

    /** The current and former packages of Kafka's built-in formatters. */
    private static final Set<String> PACKAGES =
            Set.of("kafka.tools.", "org.apache.kafka.tools.", "kafka.coordinator.group.GroupMetadataManager$");

    private Formatters() {}

    /** Maps the current and former names of Kafka's formatters to ours, and loads any other class by name. */
    static MessageFormatter named(String name, Map<String, ?> properties) {
        String simple = name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
        boolean builtIn = name.equals(simple) || PACKAGES.stream().anyMatch(prefix -> name.startsWith(prefix));
        MessageFormatter formatter = builtIn
                ? switch (simple) {
                    case "DefaultMessageFormatter" -> new RecordPrinter();
                    case "LoggingMessageFormatter" -> new LoggingFormatter();
                    case "NoOpMessageFormatter" -> new NoOpFormatter();
                    case "OffsetsMessageFormatter" -> new GroupRecordFormatter(Kind.OFFSETS);
                    case "GroupMetadataMessageFormatter" -> new GroupRecordFormatter(Kind.CLASSIC_GROUPS);
                    default ->
                        throw new CommandException(
                                "--formatter %s: this version has DefaultMessageFormatter, LoggingMessageFormatter, NoOpMessageFormatter and, for __consumer_offsets, OffsetsMessageFormatter and GroupMetadataMessageFormatter"
                                        .formatted(name));
                }
                : load(name);
        formatter.configure(properties);
        return formatter;
    }

    private static MessageFormatter load(String name) {
        try {
            return Utils.newInstance(name, MessageFormatter.class);
        } catch (ClassNotFoundException | LinkageError | ClassCastException e) {
            throw new CommandException(
                    "--formatter %s: the class cannot be loaded; its jar must be in CLASSPATH".formatted(name), e);
        }
    }

    /** Prints nothing; for benchmarks. */
    private static final class NoOpFormatter implements MessageFormatter {
        @Override
        public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {}
    }

    /** Prints like the default formatter, and logs each record's timestamp and position to standard error. */
    private static final class LoggingFormatter implements MessageFormatter {
        private final RecordPrinter printer = new RecordPrinter();

        @Override
        public void configure(Map<String, ?> configs) {
            printer.configure(configs);
        }

        @Override
        public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {
            printer.writeTo(record, output);
            System.err.printf(
                    "%s:%d, partition %d, offset %d%n",
                    record.timestampType(), record.timestamp(), record.partition(), record.offset());
        }
    }
}
