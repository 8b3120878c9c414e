package io.odradek.tools.groups;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-streams-application-reset.sh}: resets a Kafka Streams application so that it reprocesses its input. */
@Command(
        name = "kafka-streams-application-reset.sh",
        description = "Reset a Kafka Streams application: reset its offsets of the input topics, and delete its"
                + " internal topics. Local state is not deleted; call KafkaStreams#cleanUp on each"
                + " instance.")
public final class ApplicationResetCommand extends Tool {
    private static final List<String> RESET_OPTIONS =
            List.of("to-offset", "to-datetime", "by-duration", "to-earliest", "to-latest", "from-file", "shift-by");

    @Option(
            names = "--application-id",
            required = true,
            paramLabel = "<id>",
            description = "The application.id, which is also the group id.")
    private String applicationId = "";

    @Option(
            names = "--bootstrap-server",
            paramLabel = "<host:port,...>",
            description = "The bootstrap brokers (default: localhost:9092).")
    private String bootstrapServer = "localhost:9092";

    @Option(
            names = {"--command-config", "--config-file"},
            paramLabel = "<file>",
            description = "A properties file for the admin client.")
    private @Nullable Path commandConfig;

    @Option(
            names = "--input-topics",
            split = ",",
            paramLabel = "<topic>",
            description = "The topics to reprocess; from the earliest offset unless a reset option is given.")
    private final List<String> inputTopics = new ArrayList<>();

    @Option(
            names = "--intermediate-topics",
            split = ",",
            paramLabel = "<topic>",
            description = "User topics that the application both writes and reads; their offsets are reset to the end.")
    private final List<String> intermediateTopics = new ArrayList<>();

    @Option(
            names = "--internal-topics",
            split = ",",
            paramLabel = "<topic>",
            description = "Delete only these of its internal topics.")
    private final List<String> internalTopics = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only show what a reset would do.")
    private boolean dryRun;

    @Option(names = "--force", description = "Remove the group's remaining members.")
    private boolean force;

    @Mixin
    private final ResetTarget target = new ResetTarget();

    public static void main(String[] args) {
        Launcher.runAndExit(new ApplicationResetCommand(), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException {
        List<String> given = RESET_OPTIONS.stream().filter(this::isGiven).toList();
        if (given.size() > 1) {
            throw usage("Option \"[%s]\" can't be used with option \"[%s]\"".formatted(given.get(0), given.get(1)));
        }
        ResetStrategy strategy = target.strategy(applicationId)
                .map(byGroup -> byGroup.apply(applicationId))
                .orElseGet(ResetStrategy.ToEarliest::new);
        Properties properties = PropertyArguments.load(commandConfig);
        properties.setProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServer);
        try (GroupClient client = new GroupClient(Admin.create(properties), 30_000)) {
            ApplicationReset reset = new ApplicationReset(client, out(), err(), applicationId, dryRun);
            reset.requireInactive(force);
            if (dryRun) {
                out().println(
                                "----Dry run displays the actions which will be performed when running Streams Reset Tool----");
            }
            boolean allTopicsExist = reset.resetOffsets(inputTopics, intermediateTopics, strategy);
            reset.deleteInternalTopics(internalTopics);
            return allTopicsExist ? 0 : 1;
        }
    }
}
