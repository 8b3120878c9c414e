package io.odradek.wire.offline;

import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Gives the import and export tools access to the controller's metadata log and validation rules. Loaded by
 * {@link java.util.ServiceLoader}, so that tools neither depend on the controller nor duplicate its rules.
 */
public interface OfflineController {

    /** Builds metadata from records. Not thread-safe. */
    interface Replay {
        /**
         * @throws IllegalStateException if the record contradicts earlier ones
         */
        void accept(MetadataRecord record);

        /** The minimal equivalent records, in an order that depends only on the content. */
        List<MetadataRecord> snapshot();
    }

    Replay replay();

    /** Replays the metadata log in {@code directory}. Recovers the log as a node's start would, so pass a copy. */
    StoredMetadata read(Path directory) throws IOException;

    /** Why this setting would not take effect, as a clause that does not reveal its value. */
    Optional<String> objection(ConfigRecord setting);

    /** Whether the key is that of a node, topic or group setting that Apache Kafka does not have. */
    default boolean isOwnSetting(String key) {
        return false;
    }
}
