package io.odradek.tools.console;

import io.odradek.tools.cli.PropertyArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.MessageFormatter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that configure a console consumer's client and formatter. */
final class ConsoleOptions {
    @Option(
            names = "--formatter",
            paramLabel = "<class>",
            description = "The MessageFormatter class that prints records (default: DefaultMessageFormatter).")
    private String formatter = "org.apache.kafka.tools.consumer.DefaultMessageFormatter";

    @Option(
            names = "--formatter-property",
            paramLabel = "<key=value>",
            description =
                    "print.timestamp, print.partition, print.offset, print.delivery, print.epoch, print.headers, print.key, print.value, key.separator, line.separator, headers.separator, null.literal, key.deserializer, value.deserializer, header.deserializer.")
    private final List<String> formatterProperties = new ArrayList<>();

    @Option(names = "--property", hidden = true)
    private final List<String> oldFormatterProperties = new ArrayList<>();

    @Option(names = "--formatter-config", paramLabel = "<file>", description = "A file of formatter properties.")
    private @Nullable Path formatterConfig;

    @Option(names = "--key-deserializer", paramLabel = "<class>", description = "The deserializer class for keys.")
    private @Nullable String keyDeserializer;

    @Option(names = "--value-deserializer", paramLabel = "<class>", description = "The deserializer class for values.")
    private @Nullable String valueDeserializer;

    @Option(names = "--command-config", paramLabel = "<file>", description = "A properties file for the consumer.")
    private @Nullable Path commandConfig;

    @Option(
            names = "--command-property",
            paramLabel = "<key=value>",
            description = "A consumer property; overrides the file.")
    private final List<String> commandProperties = new ArrayList<>();

    @Option(names = "--consumer-property", hidden = true)
    private final List<String> consumerProperties = new ArrayList<>();

    /** Confluent's commands are documented with {@code --property}, and their output is piped to JSON parsers. */
    private boolean warnsOfProperty = true;

    ConsoleOptions() {}

    /** The options of the command for one schema format. */
    ConsoleOptions(SchemaFormatName format) {
        this.formatter = format.formatter();
        this.warnsOfProperty = false;
    }

    MessageFormatter formatter(PrintWriter out) {
        warnRenamed(out, warnsOfProperty && !oldFormatterProperties.isEmpty(), "property", "formatter-property");
        Properties properties = PropertyArguments.load(formatterConfig);
        properties.putAll(PropertyArguments.parse(oldFormatterProperties));
        properties.putAll(PropertyArguments.parse(formatterProperties));
        if (keyDeserializer != null) {
            properties.setProperty("key.deserializer", keyDeserializer);
        }
        if (valueDeserializer != null) {
            properties.setProperty("value.deserializer", valueDeserializer);
        }
        Map<String, Object> settings = new HashMap<>();
        properties.stringPropertyNames().forEach(k -> settings.put(k, properties.getProperty(k)));
        return Formatters.named(formatter, settings);
    }

    /** The consumer's configs. {@code oldConfig} is the file given with the deprecated option {@code oldName}. */
    Properties client(PrintWriter out, String oldName, @Nullable Path oldConfig) {
        warnRenamed(out, !consumerProperties.isEmpty(), "consumer-property", "command-property");
        warnRenamed(out, oldConfig != null, oldName, "command-config");
        Properties properties = PropertyArguments.load(commandConfig == null ? oldConfig : commandConfig);
        properties.putAll(PropertyArguments.parse(consumerProperties));
        properties.putAll(PropertyArguments.parse(commandProperties));
        return properties;
    }

    private static void warnRenamed(PrintWriter out, boolean given, String old, String name) {
        if (given) {
            out.printf(
                    "Option --%s is deprecated and will be removed in a future version. Use --%s instead.%n",
                    old, name);
        }
    }
}
