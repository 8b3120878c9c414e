package io.odradek.testkit.node.fault;

import io.odradek.broker.app.Embedding;
import io.odradek.broker.app.Node;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.schemas.runtime.SchemaClassLoader;
import io.odradek.config.node.BrokerConfig;
import io.odradek.log.io.Disk;
import io.odradek.wire.runtime.InProcessControl;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An incarnation of a broker in this JVM, which can be paused and killed like a process. Thread-safe. */
final class EmbeddedBroker implements BrokerProcess {
    private final PauseSwitch pause = new PauseSwitch();
    private final BrokerNetwork network;
    private final FaultyDisk disk;
    private volatile @Nullable Node node;
    private volatile boolean ended;

    EmbeddedBroker(int id, FaultState state, Disk disk) {
        this.network = new BrokerNetwork(id, state);
        this.disk = new FaultyDisk(disk, pause, () -> state.fullDisks().contains(id));
    }

    void start(BrokerConfig config, Path configFile, Consumer<Throwable> fatal, InProcessControl control)
            throws StartupException {
        // A killed broker runs briefly on a disk that fails, which it considers fatal.
        Consumer<Throwable> fatalUnlessKilled = failure -> {
            if (!network.isKilled()) {
                fatal.accept(failure);
            }
        };
        try {
            var embedding = new Embedding(
                    disk,
                    network.gate(control),
                    network,
                    NestedSchemaLibraries::loader,
                    authenticator -> new HttpGate(authenticator, this::holdsHttpRequests, () -> ended));
            node = Node.start(config, configFile, fatalUnlessKilled, embedding);
        } finally {
            if (node == null) {
                ended = true;
                disk.closeFiles();
            }
        }
    }

    @Override
    public Node node() {
        return Objects.requireNonNull(node);
    }

    /** True also while it is paused. */
    boolean isRunning() {
        return node != null && !ended;
    }

    @Override
    public boolean paused() {
        return pause.isPaused();
    }

    private boolean holdsHttpRequests() {
        return paused() || !network.reachesClients();
    }

    synchronized void pause() {
        if (isRunning() && !paused()) {
            pause.pause(network.shards());
        }
    }

    void resume() {
        pause.resume();
    }

    void onFaultsChanged() {
        network.onFaultsChanged();
    }

    @Override
    public synchronized void stop() {
        if (!ended) {
            network.stop();
            end(Node::close);
        }
    }

    /** The links are cut first, so that nobody learns of the disk errors that follow. */
    @Override
    public synchronized void kill() {
        if (!ended) {
            network.kill();
            disk.detach();
            end(Node::abort);
        }
    }

    private void end(Consumer<Node> close) {
        ended = true;
        pause.resume();
        try {
            close.accept(node());
        } finally {
            disk.closeFiles();
        }
    }

    /** The class loader of the schema modules that are nested in the kit's jar. All clusters share it. Thread-safe. */
    static final class NestedSchemaLibraries {
        private static @Nullable ClassLoader loader;

        private NestedSchemaLibraries() {}

        static synchronized ClassLoader loader() throws IOException {
            if (loader == null) {
                @Nullable
                URL directory = NestedSchemaLibraries.class.getClassLoader().getResource("odradek-schemas/");
                if (directory == null) {
                    throw new IOException("the nodes do not run from the jar of odradek-testkit");
                }
                loader = new SchemaClassLoader(List.of(directory));
                // Test runners pass -ea, which is meant for the application.
                loader.clearAssertionStatus();
            }
            return loader;
        }
    }
}
