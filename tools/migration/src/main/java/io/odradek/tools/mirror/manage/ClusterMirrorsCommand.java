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
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import io.odradek.wire.message.AlterMirrorsResponse.TopicResult;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import io.odradek.wire.message.DescribeMirrorsResponse.FencedTopic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-cluster-mirrors.sh}, with the options of KIP-1279. */
@Command(
        name = "kafka-cluster-mirrors.sh",
        sortOptions = false,
        description = "Manages the mirrors that copy topics from another cluster into this one, with the same offsets.",
        footer =
                "Exit status: 0 done; 1 an error, a failed topic, no matching topic, a timeout, or a check that finds an obstacle.")
@SuppressWarnings("UnusedVariable") // The actions are found by their names.
public final class ClusterMirrorsCommand extends Tool {
    private static final List<String> ACTIONS = List.of(
            "create",
            "alter",
            "start",
            "stop",
            "pause",
            "resume",
            "recover",
            "delete",
            "list",
            "describe",
            "check",
            "reverse",
            "reclaim");

    @Mixin
    private AdminConnection connection = new AdminConnection();

    @Option(
            names = "--mirror",
            paramLabel = "<name>",
            description = "The mirror. Required except with --list, --describe and --reclaim.")
    private String mirror = "";

    @Option(names = "--create", description = "Create the mirror from --mirror-config.")
    private boolean create;

    @Option(names = "--alter", description = "Set the configs in --mirror-config, and remove those in --delete-config.")
    private boolean alter;

    @Option(names = "--start", description = "Mirror the source's --topics, and those that match later.")
    private boolean start;

    @Option(
            names = "--stop",
            description = "Fence the source, and make the topics writable here once nothing is left behind.")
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
            names = "--check",
            description = "Show what --stop would leave behind, and what --stop --force would lose now.")
    private boolean check;

    @Option(
            names = "--reverse",
            description =
                    "Do what --stop does, if that has not happened yet, and make the source mirror the topics from this cluster.")
    private boolean reverse;

    @Option(
            names = "--reclaim",
            description = "On a fenced source: make --topics writable again, although another cluster has taken them.")
    private boolean reclaim;

    @Option(
            names = "--mirror-config",
            paramLabel = "<file>",
            description =
                    "A properties file with the source's bootstrap.servers, security settings and other mirror configs. With --reverse, those of the new mirror.")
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
                    "Matches whole topic names; a,b or a|b chooses two. Required with --start and --reclaim, and otherwise all by default.")
    private String topics = ".*";

    @Option(
            names = "--force",
            description =
                    "With --stop, fail over at once, although records may be missing. With --start or --reverse, fail back: records that the source lacks move to quarantine.")
    private boolean force;

    @Mixin
    private StopArguments stopArguments = new StopArguments();

    @Option(
            names = "--source-server",
            paramLabel = "<host:port>",
            description = "Where --reverse reaches the source. Default: the mirror's bootstrap.servers.")
    private @Nullable String sourceServer;

    @Option(
            names = "--source-command-config",
            paramLabel = "<file>",
            description = "The client settings of --reverse for the source. Default: those of --command-config.")
    private @Nullable Path sourceCommandConfig;

    @Option(
            names = "--timeout-ms",
            paramLabel = "<ms>",
            description = "How long --stop and --reverse wait. Default: ${DEFAULT-VALUE}.")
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
            } else if (check) {
                return check(client, text);
            } else if (reverse) {
                return reverse(client, text);
            } else {
                return change(client, MirrorAction.valueOf(action.toUpperCase(Locale.ROOT)), text);
            }
            return 0;
        }
    }

    private String action() {
        List<String> given = ACTIONS.stream().filter(this::isGiven).toList();
        require(given.size() == 1, "Give exactly one of --" + String.join(", --", ACTIONS));
        requireOnlyWith("mirror-config", "create", "alter", "reverse");
        requireOnlyWith("delete-config", "alter");
        requireOnlyWith(
                "topics", "start", "stop", "pause", "resume", "recover", "describe", "check", "reverse", "reclaim");
        requireOnlyWith("force", "start", "stop", "reverse");
        requireOnlyWith("timeout-ms", "stop", "reverse");
        Stream.of("accept", "fence", "move-clients")
                .forEach(option -> requireOnlyWith(option, "stop", "check", "reverse"));
        Stream.of("source-server", "source-command-config").forEach(option -> requireOnlyWith(option, "reverse"));
        require(!isGiven("skip-offsets") || (stop && force), "--skip-offsets applies only to --stop --force");
        require(!isGiven("keep") || (stop && force), "--keep applies only to --stop --force");
        require(
                !isGiven("accept") || !(stop && force),
                "--accept does not apply to --stop --force, which waits for nothing");
        requireOnlyWith("failed", "describe");
        requireOnlyWith("json", "describe");
        require(list || describe || reclaim || !mirror.isEmpty(), "--" + given.getFirst() + " needs --mirror");
        require(!create || mirrorConfig != null, "--create needs --mirror-config");
        require(
                !alter || mirrorConfig != null || !deletedKeys.isEmpty(),
                "--alter needs --mirror-config or --delete-config");
        require(
                !(start || reclaim) || isGiven("topics"),
                "--" + given.getFirst() + " needs --topics; '.*' chooses all");
        require(!reclaim || mirror.isEmpty(), "--reclaim concerns the topics of this cluster, and takes no --mirror");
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
        DescribeMirrorsResponse all = client.describeAll(mirror, true);
        List<FencedTopic> fenced = all.fencedTopics().stream()
                .filter(topic -> !failed && pattern.matches(topic.name()))
                .toList();
        List<DescribedMirror> mirrors = all.mirrors().stream()
                .map(found -> found.toBuilder()
                        .topics(found.topics().stream()
                                .filter(topic -> pattern.matches(topic.name()))
                                .map(topic -> failed ? withFailedPartitions(topic) : topic)
                                .filter(topic -> !topic.partitions().isEmpty())
                                .toList())
                        .build())
                .toList();
        if (json) {
            out().println(MirrorText.json(mirrors, fenced));
            return;
        }
        if (mirrors.isEmpty()) {
            text.line("This cluster has no mirrors.");
        } else {
            text.describe(mirrors.getFirst());
            mirrors.stream().skip(1).forEach(next -> {
                out().println();
                text.describe(next);
            });
        }
        text.fenced(fenced);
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

    private int check(MirrorsClient client, MirrorText text) {
        Pattern pattern = topicPattern();
        List<DescribedTopic> running = client.describe(mirror, true).getFirst().topics().stream()
                .filter(topic -> pattern.matches(topic.name()) && !MirrorText.isStopped(topic))
                .toList();
        if (running.isEmpty()) {
            throw noMatch();
        }
        var report = new CheckText(text);
        report.failover(running);
        List<Finding> findings = client.check(request(MirrorAction.CHECK, false));
        report.plannedSwitch(findings);
        return findings.stream().anyMatch(Finding::blocks) ? 1 : 0;
    }

    private CommandException noMatch() {
        return new CommandException("Mirror %s copies no topic that matches '%s'.".formatted(mirror, topics));
    }

    private AlterMirrorsRequest request(MirrorAction action, boolean forced) {
        return stopArguments
                .addTo(AlterMirrorsRequest.builder())
                .mirror(mirror)
                .action(action.name())
                .topics(topics)
                .force(forced)
                .configs(create || alter ? configs() : List.of())
                .build();
    }

    private TopicStop topicStop(MirrorsClient client, boolean forced) {
        return new TopicStop(
                client, request(MirrorAction.STOP, forced), topicPattern(), timeoutMs, new MirrorText(err()));
    }

    /** The source is contacted first, so that a wrong address or login changes nothing. */
    private int reverse(MirrorsClient client, MirrorText text) throws InterruptedException {
        DescribedMirror before = client.describe(mirror, false).getFirst();
        Properties own = connection.properties();
        Properties ofSource =
                sourceCommandConfig == null ? connection.properties() : PropertyArguments.load(sourceCommandConfig);
        ofSource.put("bootstrap.servers", sourceServer != null ? sourceServer : MirrorText.servers(before));
        try (var source = new MirrorsClient(ofSource)) {
            var reversal = new Reversal(source, before, topicPattern(), text, new MirrorText(err()));
            reversal.refuseIfFenced(client.describeAll("", false).fencedTopics());
            reversal.prepare(client.clusterId(), String.valueOf(own.get("bootstrap.servers")), configs());
            if (reversal.hasRunningTopics()) {
                var _ = change(client, MirrorAction.STOP, text);
            }
            return reversal.start(client.describe(mirror, false).getFirst(), isGiven("topics") ? topics : null, force)
                    ? 0
                    : 1;
        }
    }

    private int change(MirrorsClient client, MirrorAction action, MirrorText text) throws InterruptedException {
        boolean forced = force && !reverse;
        if (action == MirrorAction.STOP && !forced) {
            topicStop(client, false).refuseIfLeftBehind();
        }
        List<TopicResult> results = client.alter(request(action, forced));
        String done = switch (action) {
            case CREATE -> "Created";
            case ALTER -> "Altered";
            case DELETE -> "Deleted";
            case START -> "Started";
            case PAUSE -> "Paused";
            case RESUME -> "Resumed";
            case RECOVER -> "Retrying";
            case STOP -> "Stopping";
            case CHECK -> "Checked";
            case RECLAIM -> "Reclaimed";
        };
        if (create || alter || delete) {
            text.line("%s mirror %s.".formatted(done, mirror));
            return 0;
        }
        if (results.isEmpty() && start) {
            throw new CommandException(
                    "No topic that the mirror's user may describe at the source matches '%s'. Topics that match later will be mirrored; --stop with the same --topics prevents that."
                            .formatted(topics));
        }
        if (results.isEmpty()) {
            throw reclaim ? new CommandException("No fenced topic matches '%s'.".formatted(topics)) : noMatch();
        }
        Set<String> accepted = text.results(done, results, new MirrorText(err()));
        if (action == MirrorAction.STOP) {
            topicStop(client, forced).await(accepted).forEach(text::report);
        }
        return accepted.size() == results.size() ? 0 : 1;
    }
}
