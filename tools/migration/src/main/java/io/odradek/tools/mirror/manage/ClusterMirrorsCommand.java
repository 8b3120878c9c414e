package io.odradek.tools.mirror.manage;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.odradek.common.text.RegexList;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.Tool;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsRequest.MirrorConfig;
import io.odradek.wire.message.AlterMirrorsResponse.TopicResult;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-cluster-mirrors.sh}, with the options of KIP-1279. */
@Command(
        name = "kafka-cluster-mirrors.sh",
        sortOptions = false,
        description = "Manages the mirrors that copy topics from another cluster into this one, with the same offsets.",
        footer = "Exit status: 0 done; 1 an error, a failed topic, no matching topic or a timeout.")
@SuppressWarnings("UnusedVariable") // The actions are found by their names.
public final class ClusterMirrorsCommand extends Tool {
    private static final List<String> ACTIONS =
            List.of("create", "alter", "start", "stop", "pause", "resume", "recover", "delete", "list", "describe");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Mixin
    private AdminConnection connection = new AdminConnection();

    @Option(
            names = "--mirror",
            paramLabel = "<name>",
            description = "The mirror. Required except with --list and --describe.")
    private String mirror = "";

    @Option(names = "--create", description = "Create the mirror from --mirror-config.")
    private boolean create;

    @Option(names = "--alter", description = "Set the configs in --mirror-config, and remove those in --delete-config.")
    private boolean alter;

    @Option(names = "--start", description = "Mirror the source's --topics, and those that match later.")
    private boolean start;

    @Option(names = "--stop", description = "Make the topics writable, once the source is quiet and nothing is behind.")
    private boolean stop;

    @Option(names = "--pause", description = "Suspend copying. The topics stay read-only.")
    private boolean pause;

    @Option(names = "--resume", description = "Continue after --pause, or cancel a --stop that is still waiting.")
    private boolean resume;

    @Option(names = "--recover", description = "Retry the failed partitions, and accept the gaps that they reported.")
    private boolean recover;

    @Option(
            names = "--delete",
            description = "Delete a stopped mirror, and with it the offsets that a failback needs. The topics stay.")
    private boolean delete;

    @Option(names = "--list", description = "List the mirrors.")
    private boolean list;

    @Option(
            names = "--describe",
            description = "Show configs, states, lag, problems and the reports of stopped topics.")
    private boolean describe;

    @Option(
            names = "--mirror-config",
            paramLabel = "<file>",
            description =
                    "A properties file with the source's bootstrap.servers, security settings and other mirror configs.")
    private @Nullable Path mirrorConfig;

    @Option(
            names = "--delete-config",
            paramLabel = "<key>",
            split = ",",
            description = "The configs that --alter removes.")
    private List<String> deletedKeys = new ArrayList<>();

    @Option(
            names = "--topics",
            paramLabel = "<regex>",
            description =
                    "Matches whole topic names; a,b or a|b chooses two. Required with --start, and otherwise all by default.")
    private String topics = ".*";

    @Option(
            names = "--force",
            description =
                    "With --stop, fail over at once, although records may be missing. With --start, fail back: records that the source lacks move to quarantine.")
    private boolean force;

    @Option(
            names = "--timeout-ms",
            paramLabel = "<ms>",
            description = "How long --stop waits. Default: ${DEFAULT-VALUE}.")
    private long timeoutMs = 300_000;

    @Option(names = "--failed", description = "Describe only the failed partitions.")
    private boolean failed;

    @Option(names = "--json", description = "Describe as one JSON object.")
    private boolean json;

    public static void main(String[] args) {
        Launcher.runAndExit(new ClusterMirrorsCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        String action = action();
        var text = new MirrorText(out());
        try (var client = new MirrorsClient(connection.properties())) {
            if (list) {
                text.list(client.describe(mirror, false));
            } else if (describe) {
                describe(client, text);
            } else {
                return change(client, MirrorAction.valueOf(action.toUpperCase(Locale.ROOT)), text);
            }
            return 0;
        }
    }

    private String action() {
        List<String> given = ACTIONS.stream().filter(this::isGiven).toList();
        require(given.size() == 1, "Give exactly one of --" + String.join(", --", ACTIONS));
        requireOnlyWith("mirror-config", "create", "alter");
        requireOnlyWith("delete-config", "alter");
        requireOnlyWith("topics", "start", "stop", "pause", "resume", "recover", "describe");
        requireOnlyWith("force", "start", "stop");
        requireOnlyWith("timeout-ms", "stop");
        requireOnlyWith("failed", "describe");
        requireOnlyWith("json", "describe");
        require(list || describe || !mirror.isEmpty(), "--" + given.getFirst() + " needs --mirror");
        require(!create || mirrorConfig != null, "--create needs --mirror-config");
        require(
                !alter || mirrorConfig != null || !deletedKeys.isEmpty(),
                "--alter needs --mirror-config or --delete-config");
        require(!start || isGiven("topics"), "--start needs --topics; '.*' chooses all");
        require(timeoutMs >= 0, "--timeout-ms must not be negative");
        return given.getFirst();
    }

    private void requireOnlyWith(String option, String... actions) {
        require(
                !isGiven(option) || Stream.of(actions).anyMatch(this::isGiven),
                "--%s applies only to --%s".formatted(option, String.join(", --", actions)));
    }

    private Pattern topicPattern() {
        try {
            return Pattern.compile(RegexList.asAlternatives(topics));
        } catch (PatternSyntaxException e) {
            throw new CommandException("%s is an invalid regex: %s".formatted(topics, e.getDescription()), e);
        }
    }

    private void describe(MirrorsClient client, MirrorText text) {
        Pattern pattern = topicPattern();
        List<DescribedMirror> mirrors = client.describe(mirror, true).stream()
                .map(found -> found.toBuilder()
                        .topics(found.topics().stream()
                                .filter(topic -> pattern.matches(topic.name()))
                                .map(topic -> failed ? withFailedPartitions(topic) : topic)
                                .filter(topic -> !topic.partitions().isEmpty())
                                .toList())
                        .build())
                .toList();
        if (json) {
            out().println(MirrorText.json(mirrors));
        } else if (mirrors.isEmpty()) {
            text.line("This cluster has no mirrors.");
        } else {
            text.describe(mirrors.getFirst());
            mirrors.stream().skip(1).forEach(next -> {
                out().println();
                text.describe(next);
            });
        }
    }

    private static DescribedTopic withFailedPartitions(DescribedTopic topic) {
        return topic.toBuilder()
                .partitions(topic.partitions().stream()
                        .filter(partition -> partition.state().equals(MirrorState.FAILED.name()))
                        .toList())
                .build();
    }

    private List<MirrorConfig> configs() {
        Properties file = PropertyArguments.load(mirrorConfig);
        List<MirrorConfig> configs = new ArrayList<>();
        new TreeSet<>(file.stringPropertyNames())
                .forEach(key -> configs.add(new MirrorConfig(key, file.getProperty(key))));
        for (String key : deletedKeys.stream().map(String::strip).toList()) {
            require(!file.containsKey(key), key + " is in both --mirror-config and --delete-config");
            configs.add(new MirrorConfig(key, null));
        }
        return configs;
    }

    private int change(MirrorsClient client, MirrorAction action, MirrorText text) throws InterruptedException {
        List<TopicResult> results =
                client.alter(new AlterMirrorsRequest(mirror, action.name(), topics, force, configs()));
        String done = switch (action) {
            case CREATE -> "Created";
            case ALTER -> "Altered";
            case DELETE -> "Deleted";
            case START -> "Started";
            case PAUSE -> "Paused";
            case RESUME -> "Resumed";
            case RECOVER -> "Retrying";
            case STOP -> "Stopping";
        };
        if (create || alter || delete) {
            text.line("%s mirror %s.".formatted(done, mirror));
            return 0;
        }
        if (results.isEmpty()) {
            throw new CommandException(
                    start
                            ? "No topic that the mirror's user may describe at the source matches '%s'. Topics that match later will be mirrored; --stop with the same --topics prevents that."
                                    .formatted(topics)
                            : "Mirror %s copies no topic that matches '%s'.".formatted(mirror, topics));
        }
        Set<String> accepted = new TreeSet<>();
        for (TopicResult result : results) {
            if (result.errorCode() == 0) {
                accepted.add(result.name());
                text.line("%s topic %s.".formatted(done, result.name()));
            } else {
                new MirrorText(err())
                        .line("Failed for topic %s: %s"
                                .formatted(
                                        result.name(),
                                        MirrorsClient.reason(result.errorCode(), result.errorMessage())));
            }
        }
        if (stop) {
            awaitStop(client, accepted).forEach(text::report);
        }
        return accepted.size() == results.size() ? 0 : 1;
    }

    /** Shows what the stop waits for whenever that changes. It continues in the cluster, whatever becomes of this command. */
    private List<DescribedTopic> awaitStop(MirrorsClient client, Set<String> names) throws InterruptedException {
        long startNanos = System.nanoTime();
        List<String> shown = List.of();
        Set<String> stopping = new TreeSet<>();
        Pattern pattern = topicPattern();
        while (true) {
            List<String> obstacles;
            try {
                DescribedMirror found = client.describe(mirror, true).getFirst();
                // A topic that is created at the source meanwhile joins the switch.
                List<DescribedTopic> chosen = found.topics().stream()
                        .filter(topic -> names.contains(topic.name())
                                || (pattern.matches(topic.name())
                                        && (topic.state().equals(MirrorState.STOPPING.name())
                                                || MirrorText.isStopped(topic))))
                        .toList();
                if (chosen.stream().allMatch(MirrorText::isStopped)) {
                    return chosen;
                }
                for (DescribedTopic topic : chosen) {
                    if (topic.state().equals(MirrorState.STOPPING.name())) {
                        stopping.add(topic.name());
                    } else if (!MirrorText.isStopped(topic) && stopping.contains(topic.name())) {
                        throw new CommandException(
                                "The switch was cancelled: topic %s is %s.".formatted(topic.name(), topic.state()));
                    }
                }
                obstacles = MirrorText.obstacles(found, chosen);
            } catch (RetriableException e) {
                obstacles = List.of(String.valueOf(e.getMessage()));
            }
            for (String obstacle : obstacles) {
                if (!shown.contains(obstacle)) {
                    new MirrorText(err()).line(obstacle);
                }
            }
            shown = obstacles;
            if (Duration.ofNanos(System.nanoTime() - startNanos).toMillis() >= timeoutMs) {
                throw new CommandException(
                        "Not all topics have stopped after %d ms. %s"
                                .formatted(
                                        timeoutMs,
                                        force
                                                ? "The failover continues; --describe shows its progress and its report."
                                                : "The switch keeps waiting, and makes them writable when it can; --resume cancels it."));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
