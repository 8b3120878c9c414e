package io.odradek.broker.app;

import com.google.protobuf.ByteString;
import io.odradek.broker.app.security.AuthorizerSetup;
import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.NodeDirectories;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.common.history.HistorySink;
import io.odradek.config.LimitKeys;
import io.odradek.config.Listener;
import io.odradek.config.NodeKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.ControllerConfig;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.log.dir.TransferFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the controller role of this process. */
final class ControllerRole {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerRole.class);

    /**
     * A marker file next to the metadata log, written at the first start. Holds the id of the directory in which the
     * log was created.
     */
    private static final String LOG_MARKER_FILE = ".metadata-log-begun";

    private static final int ID_BYTES_MAX = 100;

    private ControllerRole() {}

    static ControllerNode start(
            BrokerConfig config,
            NodeTopology plan,
            QuorumBootstrap quorum,
            NodeDirectories nodeDirectories,
            NodeTls nodeTls,
            Disk disk,
            HistorySink events,
            Consumer<Throwable> fatal,
            @Nullable Embedding embedding)
            throws StartupException {
        Listener listener =
                plan.controllerListener().orElseThrow(() -> new StartupException("There is no controller listener."));
        Path directory = plan.metadataDir().resolve(NodeDirectories.METADATA_LOG);
        Path marker = plan.metadataDir().resolve(LOG_MARKER_FILE);
        try {
            disk.createDirectories(directory);
            boolean hadLog = markerMatches(disk, marker, nodeDirectories.metadataId());
            if (quorum.dynamic() && hadLog && disk.list(directory).isEmpty()) {
                throw new StartupException(
                        ("The metadata log of this controller is missing: %s is empty, but previously held"
                                        + " a log. The quorum relies on the records that it acknowledged. Restore the log;"
                                        + " or remove this voter (kafka-metadata-quorum.sh remove-controller), reformat %s"
                                        + " and let the controller rejoin.")
                                .formatted(directory, plan.metadataDir()));
            }
            ControllerConfig settings = new ControllerConfig(
                    plan.nodeId(),
                    nodeDirectories.clusterId(),
                    listener.address().host(),
                    listener.address().port(),
                    quorum.config(plan, nodeDirectories.metadataId(), config.get(NodeKeys.QUORUM_AUTO_JOIN)),
                    directory,
                    config.get(NodeKeys.ELECTION_TIMEOUT_MS),
                    new BrokerSessionTimeouts(config.get(NodeKeys.SESSION_TIMEOUT_MS), config.suspectTimeoutMs()),
                    LimitKeys.withPartitionLimit(
                            config.given(), Runtime.getRuntime().maxMemory()),
                    initialUsers(disk, plan.metadataDir()),
                    importedMetadata(disk, plan.metadataDir()),
                    InitialFeatures.read(disk, plan.metadataDir()),
                    AuthorizerSetup.forController(config, plan, nodeDirectories.clusterId()));
            ControllerNode node = embedding == null
                    ? ControllerNode.start(settings, disk, nodeTls.controllers(), events, fatal)
                    : ControllerNode.startInProcess(settings, disk, embedding.control(), events, fatal);
            if (quorum.dynamic() && !hadLog) {
                writeMarker(disk, marker, nodeDirectories.metadataId());
            }
            return node;
        } catch (IOException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
    }

    private static ByteString importedMetadata(Disk disk, Path directory) throws IOException {
        return TransferFiles.read(disk, directory.resolve(TransferFiles.INITIAL_METADATA))
                .map(ByteString::copyFrom)
                .orElse(ByteString.EMPTY);
    }

    /**
     * Initial users matter only when the cluster is created, and can be added later, so a read failure is not fatal.
     */
    private static InitialUsers initialUsers(Disk disk, Path directory) {
        try {
            return InitialUsers.read(disk, directory);
        } catch (IOException e) {
            LOG.warn("Failed to read the users of --add-scram; a new cluster starts without them: {}", e.getMessage());
            return InitialUsers.NONE;
        }
    }

    /** Formatting generates a new directory id, after which the quorum no longer relies on the old contents. */
    private static boolean markerMatches(Disk disk, Path marker, UUID directoryId) throws IOException {
        return WholeFile.read(disk, marker, ID_BYTES_MAX)
                .filter(StandardCharsets.UTF_8.encode(directoryId.toString())::equals)
                .isPresent();
    }

    private static void writeMarker(Disk disk, Path marker, UUID directoryId) {
        try {
            WholeFile.replace(disk, marker, StandardCharsets.UTF_8.encode(directoryId.toString()));
        } catch (IOException e) {
            LOG.warn("Failed to write {}; retrying at the next start: {}", marker, e.getMessage());
        }
    }
}
