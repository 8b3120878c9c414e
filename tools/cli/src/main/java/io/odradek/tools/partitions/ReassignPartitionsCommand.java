package io.odradek.tools.partitions;

import io.odradek.tools.cli.BrokerOrControllerConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TextArgument;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionReplica;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-reassign-partitions.sh}: generates, starts, verifies and cancels partition reassignments (KIP-455). */
@Command(
        name = "kafka-reassign-partitions.sh",
        sortOptions = false,
        description = "Reassign partitions between brokers.")
@SuppressWarnings("UnusedVariable") // Some options are only checked for presence, by name.
public final class ReassignPartitionsCommand extends Tool {

    @Mixin
    private final BrokerOrControllerConnection connection = new BrokerOrControllerConnection();

    @Option(names = "--generate", description = "Propose a reassignment of the given topics; changes nothing.")
    private boolean generate;

    @Option(names = "--execute", description = "Start the reassignment in --reassignment-json-file.")
    private boolean execute;

    @Option(names = "--verify", description = "Show the status of the reassignment.")
    private boolean verify;

    @Option(names = "--list", description = "List the reassignments in progress.")
    private boolean list;

    @Option(names = "--cancel", description = "Cancel the reassignment and restore the original replicas.")
    private boolean cancel;

    @Option(
            names = "--reassignment-json-file",
            paramLabel = "<file>",
            description = "{\"partitions\": [{\"topic\": \"foo\", \"partition\": 1, \"replicas\": [1,2,3]}],"
                    + " \"version\":1}; the optional \"log_dirs\" has a directory or \"any\" for each"
                    + " replica.")
    private @Nullable Path file;

    @Option(
            names = "--topics-to-move-json-file",
            paramLabel = "<file>",
            description = "{\"topics\": [{\"topic\": \"foo\"}], \"version\":1}")
    private @Nullable Path topicsFile;

    private static final long START_TIMEOUT_MS = 10_000;

    @Option(names = "--broker-list", paramLabel = "<id,...>", description = "The target brokers for --generate.")
    private @Nullable String brokerList;

    @Option(names = "--disable-rack-aware", description = "Ignore racks when generating.")
    private boolean disableRackAware;

    @Option(
            names = "--additional",
            description = "Start even if other reassignments are in progress, or change their targets.")
    private boolean additional;

    @Option(
            names = "--disallow-replication-factor-change",
            description = "Reject a change of the replication factor (KIP-860).")
    private boolean disallowFactorChange;

    @Option(
            names = "--throttle",
            paramLabel = "<bytes/s>",
            description = "Throttle replication to new replicas to this rate, per sending and receiving broker."
                    + " With --additional it changes the rate of a running reassignment; --verify removes"
                    + " the throttle at the end.")
    private @Nullable Long throttle;

    @Option(
            names = "--replica-alter-log-dirs-throttle",
            paramLabel = "<bytes/s>",
            description = "Throttle moves between a broker's log directories to this rate; --verify removes the"
                    + " throttle at the end.")
    private @Nullable Long logDirsThrottle;

    @Option(names = "--preserve-throttles", description = "Keep the throttles that --verify and --cancel would remove.")
    private boolean preserveThrottles;

    @Option(
            names = "--timeout",
            paramLabel = "<ms>",
            description = "How long to wait for log directory moves to start (default: 10000).")
    private @Nullable Long timeout;

    public static void main(String[] args) {
        Launcher.runAndExit(new ReassignPartitionsCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        Optional<String> validationError = ReassignmentValidator.validationError(this::isGiven);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        Path plan = file;
        Path topics = topicsFile;
        String brokers = brokerList;
        try (Admin admin = connection.connect()) {
            Reassigner reassigner = new Reassigner(admin, out());
            if (list) {
                reassigner.list();
            } else if (topics != null && brokers != null) {
                reassigner.generate(PartitionJson.topics(TextArgument.read(topics)), ids(brokers), !disableRackAware);
            } else if (plan != null) {
                var assignment = PartitionJson.assignment(TextArgument.read(plan));
                var directories = PartitionJson.logDirs(TextArgument.read(plan));
                LogDirMoves moves = new LogDirMoves(admin, out());
                if (execute) {
                    Long rate = throttle;
                    reassigner.execute(assignment, additional, !disallowFactorChange, rate == null ? -1 : rate);
                    moveBetweenDirectories(moves, directories);
                } else if (verify) {
                    var found = moves.describe(directories.keySet());
                    boolean copying = found.values().stream().anyMatch(info -> info.getFutureReplicaLogDir() != null);
                    reassigner.verify(assignment, preserveThrottles || copying);
                    moves.verify(directories, found);
                } else if (connection.usesControllers()) {
                    reassigner.cancelAtController(assignment.keySet(), preserveThrottles);
                } else {
                    reassigner.cancel(assignment.keySet(), preserveThrottles);
                }
            }
        }
        return 0;
    }

    private void moveBetweenDirectories(LogDirMoves moves, Map<TopicPartitionReplica, String> target)
            throws ExecutionException, InterruptedException {
        Long rate = logDirsThrottle;
        if (rate != null && rate >= 0) {
            moves.throttle(target.keySet(), rate);
        }
        Long timeoutMs = timeout;
        moves.start(target, timeoutMs == null ? START_TIMEOUT_MS : timeoutMs);
    }

    private static List<Integer> ids(String text) {
        List<Integer> ids = new ArrayList<>();
        for (String id : text.split(",", -1)) {
            try {
                ids.add(Integer.valueOf(id.strip()));
            } catch (NumberFormatException e) {
                throw new CommandException("--broker-list takes broker ids, not \"" + id + "\"", e);
            }
        }
        Set<Integer> seen = new HashSet<>();
        List<Integer> duplicates =
                ids.stream().filter(id -> !seen.add(id)).distinct().toList();
        if (!duplicates.isEmpty()) {
            throw new CommandException("Broker list contains duplicate entries: " + duplicates);
        }
        return ids;
    }
}
