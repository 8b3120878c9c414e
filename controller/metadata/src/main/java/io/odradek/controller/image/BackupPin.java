package io.odradek.controller.image;

import io.odradek.wire.control.tiering.BackupPinRecord;

/**
 * The last published backup. The objects that its image refers to must not be deleted.
 *
 * @param imageOffset the metadata offset of that image; only rises
 * @param timeMs epoch milliseconds
 * @param key the backup's key in the bucket
 */
public record BackupPin(long imageOffset, long timeMs, String key) {

    public static BackupPin fromProto(BackupPinRecord record) {
        return new BackupPin(record.getImageOffset(), record.getTimeMs(), record.getPath());
    }

    public BackupPinRecord toProto() {
        return BackupPinRecord.newBuilder()
                .setImageOffset(imageOffset)
                .setTimeMs(timeMs)
                .setPath(key)
                .build();
    }
}
