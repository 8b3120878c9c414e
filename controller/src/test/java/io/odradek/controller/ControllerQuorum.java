package io.odradek.controller;

import static io.odradek.testing.Eventually.await;

import com.google.protobuf.ByteString;
import io.odradek.controller.QuorumConfig.Member;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.server.ControlAccess;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.io.NioDisk;
import io.odradek.testing.FreePort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Real controllers on loopback ports with files in a temporary directory. */
final class ControllerQuorum implements AutoCloseable {
    static final String CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
    static final int SESSION_TIMEOUT_MS = 600_000;

    private final Path root;
    private final List<Member> voters = new ArrayList<>();
    private final Map<Integer, ControllerNode> nodes = new TreeMap<>();
    final List<Throwable> fatal = new CopyOnWriteArrayList<>();

    ControllerQuorum(Path root, int size) throws IOException {
        this.root = root;
        for (int id = 1; id <= size; id++) {
            voters.add(new Member(id, "127.0.0.1", FreePort.next()));
        }
        for (int id = 1; id <= size; id++) {
            start(id);
        }
    }

    void start(int id) throws IOException {
        Member self = voters.get(id - 1);
        ControllerConfig config = new ControllerConfig(
                id,
                CLUSTER_ID,
                "127.0.0.1",
                self.port(),
                QuorumConfig.staticQuorum(id, voters, "CONTROLLER"),
                root.resolve("metadata-" + id),
                1000,
                new BrokerSessionTimeouts(SESSION_TIMEOUT_MS, SESSION_TIMEOUT_MS),
                Map.of("min.insync.replicas", "2"),
                InitialUsers.NONE,
                ByteString.EMPTY,
                InitialFeatures.NONE,
                ForwardChecks.NONE);
        nodes.put(id, ControllerNode.start(config, new NioDisk(), ControlAccess.OPEN, fatal::add));
    }

    List<Member> voters() {
        return voters;
    }

    ControllerNode node(int id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    void kill(int id) {
        Objects.requireNonNull(nodes.remove(id)).kill();
    }

    void stop(int id) {
        Objects.requireNonNull(nodes.remove(id)).close();
    }

    /** Waits for an active controller and returns its id. */
    int leader() {
        int[] leader = {-1};
        await("an active controller", () -> {
            for (Map.Entry<Integer, ControllerNode> node : nodes.entrySet()) {
                if (node.getValue().status().get().active()) {
                    leader[0] = node.getKey();
                    return true;
                }
            }
            return false;
        });
        return leader[0];
    }

    /**
     * Waits until every running controller follows the active one and has its committed log. A majority elects it, so
     * the others may not have heard of it when {@link #leader} returns.
     */
    void awaitAllInSync() {
        leader();
        await("all controllers to follow the active one", () -> {
            List<ControllerNode.Status> all =
                    nodes.values().stream().map(node -> node.status().join()).toList();
            return all.stream()
                    .filter(ControllerNode.Status::active)
                    .anyMatch(active -> all.stream()
                            .allMatch(status -> status.leaderId() == active.leaderId()
                                    && status.lastOffset() >= active.committedOffset()));
        });
    }

    @Override
    public void close() {
        nodes.values().forEach(ControllerNode::kill);
    }
}
