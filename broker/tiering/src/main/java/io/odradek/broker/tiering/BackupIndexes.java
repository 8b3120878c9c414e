package io.odradek.broker.tiering;

import io.odradek.broker.remote.TierServices;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.ConfirmedReads;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Reads the indexes of this cluster's backups. Thread-safe. */
public final class BackupIndexes {
    private BackupIndexes() {}

    /** Fails as missing or corrupt only if the stored index is. */
    public static CompletableFuture<BackupIndex> read(TierServices services, BackupKey key) {
        return ConfirmedReads.read(
                () -> services.store().getAll(key.toString(), BackupFormat.MAX_BYTES),
                bytes -> decode(key, bytes),
                services.io());
    }

    private static BackupIndex decode(BackupKey key, ByteBuffer bytes) {
        try {
            return BackupFormat.decode(bytes, BackupIndex.parser());
        } catch (IllegalArgumentException e) {
            throw new ObjectStoreException(
                    ObjectStoreException.Kind.CORRUPT, "Failed to read " + key + ": " + e.getMessage(), e);
        }
    }
}
