package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and checks that the performance tests of the consumer and the share consumer have in common. */
abstract class ConsumerPerfTool extends Tool {
    static final String TOO_FEW =
            "WARNING: Exiting before consuming the expected number of records: timeout (%d ms) exceeded. You can use the --timeout option to increase the timeout.%n";

    @Mixin
    private final ClientOptions client = new ClientOptions();

    @Option(names = "--num-records", paramLabel = "<n>", description = "The number of records to consume. Required.")
    long records;

    @Option(names = "--messages", hidden = true)
    long messages;

    @Option(
            names = "--timeout",
            paramLabel = "<ms>",
            description = "Stop if no record arrives for this long (default: 10000).")
    long timeoutMs = 10_000;

    @Option(
            names = "--socket-buffer-size",
            paramLabel = "<bytes>",
            description = "The size of the socket's receive buffer (2097152).")
    int socketBuffer = 2 << 20;

    @Option(
            names = "--reporting-interval",
            paramLabel = "<ms>",
            description = "How often --show-detailed-stats shows a line (5000).")
    long intervalMs = 5000;

    @Option(names = "--hide-header", description = "Omit the header line.")
    boolean hideHeader;

    @Option(
            names = "--date-format",
            paramLabel = "<format>",
            description = "The timestamp format, as a SimpleDateFormat pattern.")
    String dateFormat = "yyyy-MM-dd HH:mm:ss:SSS";

    @Option(names = "--consumer.config", hidden = true)
    @Nullable
    Path consumerConfig;

    /** Returns the number of records to consume. */
    final long check() {
        requireOne("messages", "num-records");
        if (isGiven("messages")) {
            out().println("Warning: --messages is deprecated. Use --num-records instead.");
        }
        require(Math.max(records, messages) > 0, "--num-records should be greater than zero.");
        require(timeoutMs >= 0, "--timeout should not be negative.");
        require(intervalMs > 0, "Reporting interval must be greater than 0.");
        if (consumerConfig != null) {
            require(
                    !isGiven("command-config"),
                    "Options --command-config and --consumer.config cannot be specified together.");
            out().println("Warning: --consumer.config is deprecated. Use --command-config instead.");
        }
        return Math.max(records, messages);
    }

    final void requireOne(String one, String other) {
        require(
                isGiven(one) != isGiven(other),
                "Exactly one of the following arguments is required: [%s], [%s]".formatted(one, other));
    }

    final DateFormat format() {
        try {
            return new SimpleDateFormat(dateFormat, Locale.ROOT);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--date-format %s: %s".formatted(dateFormat, e.getMessage()), e);
        }
    }

    final Properties settings(String group) {
        Properties settings = client.settings(consumerConfig, List.of());
        require(
                settings.containsKey(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG),
                "Missing required argument \"[bootstrap-server]\"");
        set(settings, ConsumerConfig.GROUP_ID_CONFIG, "group", group);
        set(settings, ConsumerConfig.RECEIVE_BUFFER_CONFIG, "socket-buffer-size", socketBuffer);
        settings.putIfAbsent(ConsumerConfig.CHECK_CRCS_CONFIG, "false");
        return settings;
    }

    /** An explicit option overrides a property, which overrides the option's default. */
    final void set(Properties settings, String key, String option, Object value) {
        if (isGiven(option) || !settings.containsKey(key)) {
            settings.setProperty(key, value.toString());
        }
    }
}
