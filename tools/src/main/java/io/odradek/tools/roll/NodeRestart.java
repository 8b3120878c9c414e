package io.odradek.tools.roll;

import io.odradek.tools.cli.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The restart of one node, from "safe to stop" to "leads again". */
final class NodeRestart {
    private static final int ELECTIONS_AT_ONCE = 200;

    private final Lookout lookout;
    private final Member node;
    private final Waiting waiting;
    private boolean wasActive;
    private boolean wentDown;
    private long downAtMs = -1;

    NodeRestart(Lookout lookout, Member node, Waiting waiting) {
        this.lookout = lookout;
        this.node = node;
        this.waiting = waiting;
    }

    void awaitSafe(boolean downtimeAllowed) throws InterruptedException {
        waiting.until(Duration.ZERO, () -> {
            Snapshot now = lookout.look(true);
            wentDown = !now.isUp(node);
            wasActive = now.activeController() == node.id();
            return now.obstacle(node)
                    .or(() -> now.downtime(node).filter(_ -> !downtimeAllowed).map(why -> "more replicas, for " + why))
                    .or(() -> lookout.doubt(now, node));
        });
    }

    /** Returns when the command has ended well and the node was seen down, in whichever order. */
    void restart(String command) throws InterruptedException {
        try (var port = new PortWatch(node.host(), node.port())) {
            waiting.say().accept("safe to stop; running the command");
            Process process = start(command);
            try {
                waiting.until(Duration.ZERO, () -> {
                    boolean running = process.isAlive();
                    if (!running && process.exitValue() != 0) {
                        throw new Failure("the command ended with status " + process.exitValue());
                    }
                    wentDown = wentDown || port.sawClosed() || isMissed(port);
                    if (running) {
                        return Optional.of("the command to end");
                    }
                    return wentDown
                            ? Optional.empty()
                            : Optional.of("it to go down: the command has ended, but the node was not seen to stop");
                });
            } catch (Failure e) {
                // It is not killed: it may be between stopping the node and starting it.
                throw process.isAlive()
                        ? new Failure(e.getMessage() + "; it still runs as process " + process.pid(), e)
                        : e;
            }
        }
    }

    /** The cluster's word, for ports behind a proxy or a firewall. */
    private boolean isMissed(PortWatch port) {
        if (node.broker()) {
            return !lookout.isServing(node.id());
        }
        Snapshot now = lookout.glance();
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
            throw new Failure("the command cannot be started: " + e.getMessage(), e);
        }
    }

    void awaitBack(Duration steady) throws InterruptedException {
        waiting.until(steady, () -> {
            if (node.broker() && !(lookout.isServing(node.id()) && lookout.answers(node.id()))) {
                return Optional.of("it to start and answer at %s:%d".formatted(node.host(), node.port()));
            }
            Snapshot now = lookout.look(false);
            if (downAtMs < 0) {
                downAtMs = now.controllerNowMs();
            }
            return now.lack(node, downAtMs).or(() -> giveBack(now.owed(node)));
        });
    }

    private Optional<String> giveBack(List<TopicPartition> owed) {
        if (!owed.isEmpty()) {
            lookout.electPreferred(owed.subList(0, Math.min(owed.size(), ELECTIONS_AT_ONCE)));
        }
        return Snapshot.some(owed).map(which -> "it to lead " + which + " again");
    }
}
