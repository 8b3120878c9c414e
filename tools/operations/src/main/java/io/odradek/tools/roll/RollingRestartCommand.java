package io.odradek.tools.roll;

import io.odradek.config.key.ConfigException;
import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.partitions.AdminResults;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code kafka-rolling-restart.sh}: restarts or upgrades the nodes of a cluster one at a time, without losing
 * availability.
 */
@Command(
        name = "kafka-rolling-restart.sh",
        sortOptions = false,
        description = "Restarts or upgrades nodes one at a time. Each stops only when that is safe, and must"
                + " rejoin the quorum and the ISRs before the next; the active controller is last.")
public final class RollingRestartCommand extends Tool {

    /**
     * A request to a node that has just stopped must not block polling, and a node that is back must not stay in
     * reconnect backoff for long.
     */
    private static final Map<String, String> CLIENT_DEFAULTS = Map.of(
            "request.timeout.ms",
            "10000",
            "default.api.timeout.ms",
            "30000",
            "reconnect.backoff.max.ms",
            "250",
            "retry.backoff.max.ms",
            "250");

    @Mixin
    private AdminConnection cluster = new AdminConnection();

    @Option(
            names = "--command",
            paramLabel = "<shell text>",
            description =
                    "Stops one node and starts it again. Run by /bin/sh, with NODE_ID, NODE_HOST and NODE_ROLES in its environment: put it in single quotes.")
    private String command = "";

    @Option(
            names = "--nodes",
            paramLabel = "<id,...>",
            description = "Only these nodes, even if they are down. Default: all brokers and voters.")
    private @Nullable String nodes;

    @Option(
            names = "--dry-run",
            description = "Show the order, what blocks each node, and what an upgrade tightens or changes,"
                    + " and the values with which a node would not start; restart nothing.")
    private boolean dryRun;

    @Option(
            names = "--config",
            paramLabel = "<server.properties>",
            description = "With --dry-run: a copy of a node's configuration file to check; may be given several"
                    + " times. The files of nodes on this machine are checked anyway.")
    private final List<Path> configFiles = new ArrayList<>();

    @Option(
            names = "--allow-downtime",
            description = "Also restart nodes whose absence makes a partition or the quorum unavailable.")
    private boolean downtimeAllowed;

    @Option(
            names = "--timeout-seconds",
            paramLabel = "<seconds>",
            description = "The timeout for each phase: waiting until a node is safe to stop, restarting it, and"
                    + " waiting for it to recover. Default: 600.")
    private int timeoutSeconds = 600;

    @Option(
            names = "--settle-seconds",
            paramLabel = "<seconds>",
            description = "How long a node must stay in sync before the next one stops. Default: 1.")
    private int settleSeconds = 1;

    public static void main(String[] args) {
        Launcher.runAndExit(new RollingRestartCommand(), args);
    }

    @Override
    public Integer call() throws InterruptedException {
        require(
                dryRun || !command.isBlank(),
                "Specify how to restart a node, such as --command 'ssh \"$NODE_HOST\" sudo systemctl"
                        + " restart kafka', or pass --dry-run.");
        require(dryRun || configFiles.isEmpty(), "--config needs --dry-run.");
        require(timeoutSeconds >= 1, "--timeout-seconds must be 1 or more.");
        require(settleSeconds >= 0, "--settle-seconds must be 0 or more.");
        Set<Integer> requestedIds = requestedIds();
        Properties client = cluster.properties();
        CLIENT_DEFAULTS.forEach(client::putIfAbsent);
        try (Admin admin = Admin.create(client)) {
            var poller = new ClusterPoller(admin);
            RollSnapshot now = poller.snapshot(true);
            List<RollNode> chosen = now.order(chosen(now, requestedIds));
            if (dryRun) {
                TablePrinter.print(
                        out(),
                        List.of("NODE", "HOST", "ROLES", "NOW"),
                        chosen.stream().map(n -> row(poller, now, n)).toList());
                poller.upgradeWarning().ifPresent(out()::println);
                checkConfigFiles(AdminResults.of(admin.describeCluster().clusterId()), chosen);
            }
            chosen.forEach(node -> checkRestartable(now, node));
            if (!dryRun) {
                roll(poller, chosen);
            }
        }
        return 0;
    }

    private void checkConfigFiles(String clusterId, List<RollNode> chosen) {
        var check = new ConfigFileCheck();
        try {
            configFiles.forEach(check::checkFile);
        } catch (ConfigException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
        check.checkLocalNodes(clusterId);
        check.lines(chosen).forEach(out()::println);
        if (check.hasProblems()) {
            throw new CommandException("Correct these values before you restart a node.");
        }
    }

    private Set<Integer> requestedIds() {
        if (nodes == null) {
            return Set.of();
        }
        require(
                nodes.strip().matches("\\d{1,9}([\\s,]+\\d{1,9})*,?"),
                "--nodes takes ids, such as 1,2,3, not '%s'.".formatted(nodes));
        return Arrays.stream(nodes.strip().split("[\\s,]+"))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    private static List<RollNode> chosen(RollSnapshot now, Set<Integer> requestedIds) {
        for (int id : requestedIds) {
            if (!now.members().containsKey(id)) {
                throw new CommandException("This cluster has no node %d: --nodes must be a subset of %s."
                        .formatted(id, ids(now.members().values())));
            }
        }
        return now.members().values().stream()
                .filter(n -> requestedIds.isEmpty() || requestedIds.contains(n.id()))
                .toList();
    }

    private void checkRestartable(RollSnapshot now, RollNode node) {
        if (nodes == null && !now.isUp(node)) {
            throw new CommandException(
                    ("Node %d is down, so nothing was restarted: start it, or select the nodes to restart"
                                    + " with --nodes.")
                            .formatted(node.id()));
        }
        now.downtime(node).filter(_ -> !downtimeAllowed).ifPresent(reason -> {
            throw new CommandException(
                    ("Node %d cannot stop without downtime, because %s, so nothing was restarted: add"
                                    + " replicas, or pass --allow-downtime.")
                            .formatted(node.id(), reason));
        });
    }

    private static List<String> row(ClusterPoller poller, RollSnapshot now, RollNode node) {
        String state = now.blocker(node)
                .or(() -> poller.unverified(now, node))
                .map(what -> "would wait for " + what)
                .or(() -> now.downtime(node))
                .orElse(now.isUp(node) ? "safe to stop" : "down");
        return List.of(
                Integer.toString(node.id()),
                node.host(),
                node.roles() + (node.id() == now.activeController() ? " (active)" : ""),
                state);
    }

    private void roll(ClusterPoller poller, List<RollNode> chosen) throws InterruptedException {
        long startNanos = System.nanoTime();
        List<RollNode> remaining = new ArrayList<>(chosen);
        while (!remaining.isEmpty()) {
            RollNode node = next(poller, remaining);
            Consumer<String> log = text -> out().println("Node %d: %s.".formatted(node.id(), text));
            var restart = new NodeRestart(poller, node, new ConditionWaiter(Duration.ofSeconds(timeoutSeconds), log));
            long nodeStartNanos = System.nanoTime();
            try {
                restart.awaitSafe(downtimeAllowed);
                restart.restart(command);
                restart.awaitRecovery(Duration.ofSeconds(settleSeconds));
            } catch (CommandException | KafkaException e) {
                throw new CommandException(
                        "Stopped at node %d: %s; once that is fixed, go on with --nodes %s"
                                .formatted(node.id(), Launcher.errorMessage(e), ids(remaining)),
                        e);
            }
            remaining.remove(node);
            log.accept("back and in sync after " + since(nodeStartNanos)
                    + (remaining.isEmpty() ? "" : " (left: --nodes " + ids(remaining) + ")"));
        }
        out().println("Restarted %d of %d nodes in %s.".formatted(chosen.size(), chosen.size(), since(startNanos)));
    }

    /** Evaluated again for each node, because the active controller may have changed. */
    private static RollNode next(ClusterPoller poller, List<RollNode> remaining) {
        try {
            return poller.snapshotNodes().order(remaining).getFirst();
        } catch (RetriableException _) {
            return remaining.getFirst();
        }
    }

    private static String ids(Collection<RollNode> nodes) {
        return nodes.stream().map(n -> Integer.toString(n.id())).collect(Collectors.joining(","));
    }

    private static String since(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - nanos) / 1e9);
    }
}
