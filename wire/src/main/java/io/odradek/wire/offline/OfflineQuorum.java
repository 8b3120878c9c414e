package io.odradek.wire.offline;

import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.OmittedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets the recovery tool create a controller's metadata log. Loaded by {@link java.util.ServiceLoader}, like
 * {@link OfflineController}.
 */
public interface OfflineQuorum {

    /** A voter of a dynamic quorum. */
    record Voter(int id, UUID directoryId, String host, int port) {}

    /**
     * The first snapshot of a recovered quorum.
     *
     * @param voters empty for a static quorum
     * @param records the whole metadata, except for the history id
     */
    record Snapshot(String historyId, long offset, int term, List<Voter> voters, List<MetadataRecord> records) {}

    /** The feature levels of a new cluster. */
    List<MetadataRecord> defaultFeatures();

    /** Present if the record holds a secret, which brokers omit from their copies of the metadata. */
    Optional<OmittedSecret> secret(MetadataRecord record);

    /**
     * Checks the controller's invariants.
     *
     * @throws IllegalStateException if a controller could not run on these records
     */
    void validate(List<MetadataRecord> records);

    /** Whether {@link OfflineController#read} failed because the log is corrupt, so that trying again cannot help. */
    boolean isCorruption(IOException failure);

    /** Creates a metadata log that consists of {@code snapshot} in an empty directory. Durable on return. */
    void create(Path directory, Snapshot snapshot) throws IOException;
}
