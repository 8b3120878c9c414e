package io.odradek.tools.roll;

import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Restarts one node: waits until it is safe to stop, runs the operator's command, and waits until the node is in sync
 * and leads its partitions again.
 */
final class NodeRestart {
    private static final int ELECTIONS_PER_REQUEST = 200;

    private final ClusterPoller poller;
    private final RollNode node;
    private final ConditionWaiter waiter;
    private boolean wasActive;
    private boolean wentDown;
    private long downAtMs = -1;

    NodeRestart(ClusterPoller poller, RollNode node, ConditionWaiter waiter) {
        this.poller = poller;
        this.node = node;
        this.waiter = waiter;
    }

    void awaitSafe(boolean downtimeAllowed) throws InterruptedException {
        waiter.until(Duration.ZERO, () -> {
            RollSnapshot now = poller.snapshot(true);
            wentDown = !now.isUp(node);
            wasActive = now.activeController() == node.id();
            return now.blocker(node)
                    .or(() -> now.downtime(node)
                            .filter(_ -> !downtimeAllowed)
                            .map(reason -> "more replicas, because " + reason))
                    .or(() -> poller.unverified(now, node));
        });
    }

    /** Returns once the command has succeeded and the node was seen down, in either order. */
    void restart(String command) throws InterruptedException {
        try (var port = new PortMonitor(node.host(), node.port())) {
            waiter.log().accept("safe to stop; running the command");
            Process process = start(command);
            try {
                waiter.until(Duration.ZERO, () -> {
                    boolean running = process.isAlive();
                    if (!running && process.exitValue() != 0) {
                        throw new CommandException("the command exited with status " + process.exitValue());
                    }
                    wentDown = wentDown || port.sawClosed() || isReportedDown(port);
                    if (running) {
                        return Optional.of("the command to finish");
                    }
                    return wentDown
                            ? Optional.empty()
                            : Optional.of("it to go down: the command has finished, but the node was not seen to stop");
                });
            } catch (CommandException e) {
                // Do not kill the command: it may be between stopping the node and starting it.
                throw process.isAlive()
                        ? new CommandException(
                                e.getMessage() + "; the command is still running as process " + process.pid(), e)
                        : e;
            }
        }
    }

    /** Asks the cluster, for ports that are behind a proxy or a firewall. */
    private boolean isReportedDown(PortMonitor port) {
        if (node.broker()) {
            return !poller.isServing(node.id());
        }
        RollSnapshot now = poller.snapshotNodes();
        return !now.isUp(node) || (!port.isWatching() && wasActive && now.activeController() != node.id());
    }

    private Process start(String command) {
        var builder = new ProcessBuilder("/bin/sh", "-c", command)
                .inheritIO()
                .redirectInput(Path.of("/dev/null").toFile());
        builder.environment()
                .putAll(Map.of(
                        "NODE_ID", Integer.toString(node.id()), "NODE_HOST", node.host(), "NODE_ROLES", node.roles()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandException("failed to start the command: " + e.getMessage(), e);
        }
    }

    void awaitRecovery(Duration settleTime) throws InterruptedException {
        waiter.until(settleTime, () -> {
            if (node.broker() && !(poller.isServing(node.id()) && poller.responds(node.id()))) {
                return Optional.of("it to start and respond at %s:%d".formatted(node.host(), node.port()));
            }
            RollSnapshot now = poller.snapshot(false);
            if (downAtMs < 0) {
                downAtMs = now.quorum().nowMs();
            }
            return now.pendingRecovery(node, downAtMs).or(() -> electPreferred(now.preferredButNotLed(node)));
        });
    }

    private Optional<String> electPreferred(List<TopicPartition> notLed) {
        if (!notLed.isEmpty()) {
            poller.electPreferred(notLed.subList(0, Math.min(notLed.size(), ELECTIONS_PER_REQUEST)));
        }
        return RollSnapshot.summarize(notLed).map(partitionList -> "it to lead " + partitionList + " again");
    }
}
