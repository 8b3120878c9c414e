package io.odradek.tools.explain;

import io.odradek.common.history.HistoryQuery;
import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.gather.BootstrapProbe;
import io.odradek.tools.explain.gather.BucketAudit;
import io.odradek.tools.explain.gather.DiagnosisTiming;
import io.odradek.tools.history.HistoryClient;
import io.odradek.tools.history.HistoryOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-explain.sh}: diagnoses a cluster, topic or group, or predicts the effect of stopping nodes or changing a
 * config.
 */
@Command(
        name = "kafka-explain.sh",
        sortOptions = false,
        description = "Diagnose a cluster: what is wrong, why, and what to run next. Without a question it"
                + " checks the whole cluster. Without --audit it changes nothing.",
        footer =
                "%nExit status: 0 no problem, or safe (warnings are possible); 1 wrong arguments; 2 a problem, or not safe; 3 no problem found, but something could not be checked.")
public final class ExplainCommand extends Tool {
    private static final int PROBLEM = 2;
    private static final int INCOMPLETE = 3;

    @Mixin
    private AdminConnection connection = new AdminConnection();

    @Option(
            names = "--topic",
            paramLabel = "<topic>",
            description = "Why is this topic offline, under-replicated or slow?")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "<number>", description = "With --topic: only this partition.")
    private @Nullable Integer partition;

    @Option(names = "--group", paramLabel = "<group>", description = "Why is this consumer group not making progress?")
    private @Nullable String group;

    @Option(
            names = "--stop",
            paramLabel = "<id,...>",
            description = "Is it safe to stop these nodes now, and what would happen?")
    private @Nullable String stop;

    @Option(
            names = "--addresses",
            description = "Which addresses do brokers advertise, and are they reachable from here?")
    private boolean addresses;

    @Option(
            names = "--set",
            paramLabel = "<key=value>",
            description = "What would this change do to the --topic, --group, --broker or --broker-defaults?"
                    + " Repeat for each key.")
    private List<String> set = new ArrayList<>();

    @Option(names = "--broker", paramLabel = "<id>", description = "With --set or --history: one broker.")
    private @Nullable Integer broker;

    @Option(names = "--broker-defaults", description = "With --set: all brokers.")
    private boolean brokerDefaults;

    @Mixin
    private HistoryOptions history = new HistoryOptions();

    @Option(
            names = "--audit",
            description =
                    "First have the brokers check that the object store has every object, and repair what they can.")
    private boolean audit;

    @Option(names = "--json", description = "Print the result as one line of JSON.")
    private boolean json;

    @Option(
            names = "--sample-ms",
            paramLabel = "<ms>",
            description = "Time between the two samples. Default: 2000, or 7000 where a group may be stuck.")
    private @Nullable Integer sampleMs;

    @Option(
            names = "--timeout-ms",
            paramLabel = "<ms>",
            description = "How long each step waits for responses. Default: 3000, or 10000 with --history.")
    private int timeoutMs = (int) DiagnosisTiming.DEFAULT.timeout().toMillis();

    @Option(names = "--scripts-in", hidden = true)
    private String scripts = "bin";

    public static void main(String[] args) {
        // The client's warnings about unresponsive brokers would bury the findings about them.
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.defaultLogLevel", "off");
        Launcher.runAndExit(new ExplainCommand(), args);
    }

    @Override
    public Integer call() throws IOException, ExecutionException, InterruptedException {
        if (history.isRequested()) {
            printHistory();
            return 0;
        }
        HistoryOptions.DEPENDENT.forEach(option -> require(!isGiven(option), "--" + option + " requires --history"));
        Explanation explanation = explain(question(), timing());
        (json ? List.of(explanation.json()) : ExplanationFormatter.lines(explanation)).forEach(out()::println);
        return status(explanation);
    }

    private void printHistory() throws IOException {
        HistoryOptions.INCOMPATIBLE.forEach(
                option -> require(!isGiven(option), "--history cannot be combined with --" + option));
        require(!audit, "--history cannot be combined with --audit");
        ZonedDateTime now = ZonedDateTime.now(ZoneId.systemDefault());
        HistoryQuery query = history.query(topic, partition, group, broker, now);
        Duration timeout = isGiven("timeout-ms") ? timing().timeout() : HistoryOptions.DEFAULT_TIMEOUT;
        var report =
                new HistoryReport(query, HistoryClient.query(connection.properties(), query, timeout), now.getZone());
        (json ? List.of(report.json()) : report.lines()).forEach(out()::println);
    }

    static int status(Explanation explanation) {
        if (explanation.severity() == Severity.PROBLEM) {
            return PROBLEM;
        }
        return explanation.findings().stream()
                        .map(Finding::cause)
                        .anyMatch(Set.of(MissingFactRules.DENIED, MissingFactRules.MISSED)::contains)
                ? INCOMPLETE
                : 0;
    }

    private Function<Explainer, Explanation> question() {
        List<String> given = Stream.of("topic", "group", "stop", "addresses", "broker", "broker-defaults")
                .filter(this::isGiven)
                .toList();
        require(given.size() <= 1, "Ask one question at a time, not --" + String.join(" and --", given));
        require(
                partition == null || (topic != null && set.isEmpty()),
                "--partition requires --topic, and cannot be combined with --set");
        require(
                Stream.of(topic, group).noneMatch(name -> name != null && name.isBlank()),
                "The name after --topic or --group is empty");
        if (!set.isEmpty()) {
            ConfigResource resource = resource();
            Map<String, String> changes = changes();
            return explainer -> explainer.config(resource, changes);
        }
        require(
                broker == null && !brokerDefaults,
                "--broker and --broker-defaults need --set key=value; without them all brokers are checked");
        if (topic != null) {
            String name = topic.strip();
            return explainer -> partition == null ? explainer.topic(name) : explainer.partition(name, partition);
        }
        if (group != null) {
            String name = group;
            return explainer -> explainer.group(name);
        }
        if (stop != null) {
            List<String> ids = Stream.of(stop.split(",", -1)).map(String::strip).toList();
            require(
                    ids.stream().allMatch(id -> id.matches("\\d{1,10}") && Long.parseLong(id) <= Integer.MAX_VALUE),
                    "--stop takes node ids, such as 2 or 2,3, not '" + stop + "'");
            return explainer ->
                    explainer.stop(ids.stream().map(Integer::valueOf).collect(Collectors.toSet()));
        }
        return addresses ? Explainer::addresses : Explainer::cluster;
    }

    private ConfigResource resource() {
        if (topic != null) {
            return new ConfigResource(ConfigResource.Type.TOPIC, topic.strip());
        }
        if (group != null) {
            return new ConfigResource(ConfigResource.Type.GROUP, group);
        }
        require(broker != null || brokerDefaults, "--set needs --topic, --group, --broker or --broker-defaults");
        return new ConfigResource(ConfigResource.Type.BROKER, Objects.toString(broker, ""));
    }

    private Map<String, String> changes() {
        Map<String, String> changes = new TreeMap<>();
        for (String pair : set) {
            String[] parts = pair.split("=", 2);
            require(parts.length == 2 && !parts[0].isBlank(), "--set takes key=value, not '" + pair + "'");
            // kafka-configs.sh takes list values in brackets.
            String value = parts[1].strip().replaceFirst("^\\[(.*)]$", "$1");
            require(changes.put(parts[0].strip(), value) == null, "--set names " + parts[0].strip() + " twice");
        }
        return changes;
    }

    private DiagnosisTiming timing() {
        require(
                timeoutMs >= 100 && (sampleMs == null || sampleMs >= 100),
                "--timeout-ms and --sample-ms are milliseconds, 100 or more");
        Duration timeout = Duration.ofMillis(timeoutMs);
        return sampleMs == null
                ? new DiagnosisTiming(timeout, DiagnosisTiming.DEFAULT.window(), DiagnosisTiming.DEFAULT.groupWindow())
                : new DiagnosisTiming(timeout, Duration.ofMillis(sampleMs), Duration.ofMillis(sampleMs));
    }

    private Explanation explain(Function<Explainer, Explanation> question, DiagnosisTiming timing)
            throws ExecutionException, InterruptedException {
        Properties settings = connection.properties();
        List<NodeAddress> given = Stream.of(settings.getProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG)
                        .split(","))
                .map(text -> NodeAddress.parse(text)
                        .orElseThrow(() -> usage("--bootstrap-server takes host:port, not '" + text + "'")))
                .distinct()
                .toList();
        AdminClientConfig config = new AdminClientConfig(settings);
        BootstrapProbe bootstrap = BootstrapProbe.probe(given, config, timing.timeout());
        if (bootstrap.responsive().isEmpty()) {
            return new Explanation(
                    "Why does the cluster not respond?",
                    List.of(AddressRules.unreachable(
                            bootstrap, config.getString(AdminClientConfig.SECURITY_PROTOCOL_CONFIG))));
        }
        String responsive = bootstrap.responsive().getFirst().toString();
        settings.setProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, responsive);
        SuggestedCommands commands = new SuggestedCommands(
                scripts,
                responsive,
                connection.commandConfig().map(Path::toString).orElse(null));
        Admin admin = Admin.create(settings);
        try {
            if (audit) {
                new BucketAudit(admin, config.originals()).run();
            }
            return question.apply(new Explainer(
                    admin,
                    timing,
                    bootstrap.knownBrokers(),
                    new AdminClientConfig(settings).originals(),
                    _ -> commands));
        } finally {
            // Do not wait for calls that are pending on a frozen broker.
            admin.close(Duration.ofMillis(100));
        }
    }

    /** Formats a diagnosis for a terminal. Text is wrapped; commands never are. Pure. */
    static final class ExplanationFormatter {
        private static final Pattern LINE = Pattern.compile("\\S.{0,107}(?= |$)|\\S+");

        private ExplanationFormatter() {}

        static List<String> lines(Explanation explanation) {
            List<String> lines = new ArrayList<>(List.of(TerminalText.printable(explanation.question())));
            if (explanation.severity() == Severity.OK) {
                lines.addAll(List.of("", "Nothing wrong was found."));
            }
            for (Finding finding : explanation.findings()) {
                lines.addAll(List.of("", finding.severity() + " " + finding.cause()));
                LINE.matcher(TerminalText.printable(finding.text()))
                        .results()
                        .forEach(line -> lines.add("  " + line.group()));
                if (!finding.next().isEmpty()) {
                    lines.add("  Next:");
                }
                finding.next().forEach(step -> lines.add("    " + TerminalText.printable(step)));
            }
            return lines;
        }
    }
}
