package io.odradek.tools.cluster;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.cli.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;

/**
 * The controller to add as a voter. Its id and endpoint come from its {@code server.properties}, and its directory id
 * from {@code meta.properties} in its metadata directory.
 */
record NewController(int id, Uuid directoryId, RaftVoterEndpoint endpoint) {

    /**
     * @param config the controller's {@code server.properties}
     */
    static NewController read(Disk disk, Path config) {
        String roles = PropertyArguments.load(config).getProperty("process.roles", "");
        if (!roles.contains("controller")) {
            throw new CommandException(
                    "process.roles did not contain 'controller' in configuration file. Is this a valid controller configuration file?");
        }
        StorageSettings settings = StorageSettings.load(config);
        StorageSettings.Endpoint own = settings.controllerEndpoint().orElseThrow();
        return new NewController(
                settings.nodeId(),
                directoryId(disk, settings),
                new RaftVoterEndpoint(settings.controllerListener(), own.host(), own.port()));
    }

    private static Uuid directoryId(Disk disk, StorageSettings settings) {
        Path directory = settings.metadataDirectory();
        MetaProperties meta;
        try {
            meta = MetaProperties.read(disk, directory)
                    .orElseThrow(() -> new CommandException(
                            "Unable to read meta.properties from %s: run this command on the new controller, after kafka-storage.sh format --no-initial-controllers"
                                    .formatted(directory)));
        } catch (IOException e) {
            throw new CommandException(
                    "Unable to read meta.properties from %s: %s".formatted(directory, e.getMessage()), e);
        }
        if (meta.nodeId() != settings.nodeId()) {
            throw new CommandException("%s belongs to node %d, but node.id is %d"
                    .formatted(MetaProperties.fileIn(directory), meta.nodeId(), settings.nodeId()));
        }
        return Uuid.fromString(KafkaUuid.print(meta.directoryId()));
    }

    /** The form that the command prints. */
    @Override
    public String toString() {
        return "controller %d with directory id %s and endpoints: %s"
                .formatted(id, directoryId, QuorumText.url(endpoint));
    }
}
