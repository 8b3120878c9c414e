package io.odradek.wire.offline;

import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The controller's knowledge of its files and records, for import and export. Found by {@link java.util.ServiceLoader},
 * so that tools neither depend on the controller nor repeat its rules.
 */
public interface OfflineController {

    /** Metadata in the making. Confined. */
    interface Replay {
        /** @throws IllegalStateException if the records before rule it out */
        void accept(MetadataRecord record);

        /** The fewest records that say the same, in an order that depends on the content alone. */
        List<MetadataRecord> snapshot();
    }

    Replay replay();

    /** Replays the metadata log in {@code directory}. Recovers it as a start would, so give it a copy. */
    StoredMetadata read(Path directory) throws IOException;

    /** Why this setting would not be in force, as a clause that does not show its value. */
    Optional<String> objection(ConfigRecord setting);

    /** Whether the key is that of a node, topic or group setting that Apache Kafka does not have. */
    default boolean isOwnSetting(String key) {
        return false;
    }
}
