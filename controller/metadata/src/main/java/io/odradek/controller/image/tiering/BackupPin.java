package io.odradek.controller.image.tiering;

import io.odradek.wire.control.tiering.BackupPinRecord;
import java.util.List;

/**
 * The last published backup. The objects of the backups that are kept must not be deleted.
 *
 * @param imageOffset the metadata offset of that image; only rises
 * @param timeMs epoch milliseconds
 * @param key the backup's key in the bucket
 * @param keptFrom no backup that is kept is from before this metadata offset, unless it is held
 * @param held the ids of the backups from before a data loss, which stay until an operator deletes them
 */
public record BackupPin(long imageOffset, long timeMs, String key, long keptFrom, List<Long> held) {
    public BackupPin {
        held = List.copyOf(held);
    }

    public static BackupPin fromProto(BackupPinRecord record) {
        return new BackupPin(
                record.getImageOffset(),
                record.getTimeMs(),
                record.getPath(),
                record.hasKeptFrom() ? record.getKeptFrom() : record.getImageOffset(),
                record.getHeldList());
    }

    public BackupPinRecord toProto() {
        return BackupPinRecord.newBuilder()
                .setImageOffset(imageOffset)
                .setTimeMs(timeMs)
                .setPath(key)
                .setKeptFrom(keptFrom)
                .addAllHeld(held)
                .build();
    }
}
