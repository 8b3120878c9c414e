package io.odradek.broker.app;

import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.image.secret.SecretRecords;
import io.odradek.log.dir.RecoveryFiles;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataCopy;
import io.odradek.wire.upgrade.StoredRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Writes a metadata image, without its secrets, to a log directory's {@link RecoveryFiles#METADATA_COPY}. It serializes
 * a chunk at a time, so its memory does not grow with the number of topics. Blocks; each instance is used once.
 */
final class MetadataCopyFile {
    private static final int RECORDS_PER_CHUNK = 1024;

    private final DiskFile file;
    private final long maxBytes;
    private final CRC32C checksum = new CRC32C();
    private long position = Integer.BYTES;

    private MetadataCopyFile(DiskFile file, long maxBytes) {
        this.file = file;
        this.maxBytes = maxBytes;
    }

    /** Replaces the file atomically. Fails rather than use the space that the node reserves for itself. */
    static void write(Disk disk, Path directory, ClusterImage image) throws IOException {
        Path temporary = directory.resolve(RecoveryFiles.METADATA_COPY + ".tmp");
        long available = disk.usableBytes(directory) - LogDirSpace.withheldBytes(disk.totalBytes(directory));
        try (DiskFile file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.truncate(0);
            new MetadataCopyFile(file, available).write(image);
            file.sync();
        } catch (IOException e) {
            disk.delete(temporary);
            throw e;
        }
        disk.rename(temporary, directory.resolve(RecoveryFiles.METADATA_COPY));
        disk.syncDirectory(directory);
    }

    /** Concatenated protobuf messages parse as one. */
    private void write(ClusterImage image) throws IOException {
        MetadataCopy.Builder chunk = MetadataCopy.newBuilder()
                .setHistoryId(MetadataHistory.of(image))
                .setTerm(image.epoch())
                .setOffset(image.offset());
        for (Iterable<MetadataRecord> part : ImageRecords.snapshotParts(image)) {
            for (MetadataRecord record : part) {
                SecretRecords.describe(record)
                        .ifPresentOrElse(
                                chunk::addOmitted, () -> chunk.addRecords(StoredRecords.write(image.level(), record)));
                if (chunk.getRecordsCount() >= RECORDS_PER_CHUNK) {
                    append(chunk);
                }
            }
        }
        append(chunk);
        file.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) checksum.getValue()), 0);
    }

    private void append(MetadataCopy.Builder chunk) throws IOException {
        byte[] bytes = chunk.build().toByteArray();
        chunk.clear();
        if (position + bytes.length > maxBytes) {
            throw new IOException("the disk is nearly full");
        }
        checksum.update(bytes);
        file.write(ByteBuffer.wrap(bytes), position);
        position += bytes.length;
    }
}
