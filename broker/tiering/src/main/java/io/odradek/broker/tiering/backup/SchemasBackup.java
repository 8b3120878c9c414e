package io.odradek.broker.tiering.backup;

import com.google.protobuf.ByteString;
import io.odradek.broker.remote.TierServices;
import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupPartRef;
import io.odradek.wire.control.backup.SchemaRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Copies {@link SchemasTopic} into one backup. The topic is not tiered, because a compacted tiered topic leaves the disks,
 * and the registry must load while the store is down. The copy begins after the cut, so it has the schema of every record
 * below the cut. Confined to the control event loop.
 */
final class SchemasBackup {

    /** Bounds the memory, together with the size of one read. */
    private static final int OBJECT_BYTES = 4 << 20;

    /** The heap that a record needs besides its key and value. */
    private static final int RECORD_BYTES = 96;

    private final TierServices services;
    private final SchemaLog log;
    private final String directory;
    private final long backupId;
    private final CompletableFuture<List<BackupPartRef>> result = new CompletableFuture<>();
    private final List<BackupPartRef> stored = new ArrayList<>();
    private List<LogRecord> pending = new ArrayList<>();
    private long pendingBytes;
    private long nextOffset;
    private boolean sawGap;

    private SchemasBackup(TierServices services, SchemaLog log, String directory, long backupId) {
        this.services = services;
        this.log = log;
        this.directory = directory;
        this.backupId = backupId;
    }

    /** Returns the stored objects, at least one. Cancelling the result stops the copy. */
    static CompletableFuture<List<BackupPartRef>> start(
            TierServices services, SchemaLog log, String directory, long backupId) {
        var backup = new SchemasBackup(services, log, directory, backupId);
        backup.copyToCommittedEnd();
        return backup.result;
    }

    private void copyToCommittedEnd() {
        sawGap = false;
        then(log.committedEnd(), this::copyTo);
    }

    private void copyTo(long end) {
        if (pendingBytes >= OBJECT_BYTES) {
            storePending(() -> copyTo(end));
        } else if (nextOffset < end) {
            then(log.read(nextOffset), chunk -> {
                add(chunk);
                copyTo(end);
            });
        } else if (sawGap) {
            // Compaction may have dropped a record below that end in favour of one above it.
            copyToCommittedEnd();
        } else {
            storePending(() -> result.complete(stored));
        }
    }

    private void add(SchemaLog.Chunk chunk) {
        for (SchemaLog.Entry entry : chunk.entries()) {
            pending.add(entry.record());
            pendingBytes += RECORD_BYTES + entry.record().sizeBytes();
        }
        sawGap |= chunk.nextOffset() - nextOffset > chunk.entries().size();
        nextOffset = chunk.nextOffset();
    }

    private void storePending(Runnable next) {
        List<LogRecord> records = pending;
        pending = new ArrayList<>();
        pendingBytes = 0;
        String key = BackupKey.schemas(directory, backupId, stored.size()).toString();
        then(CompletableFuture.supplyAsync(() -> encode(records), services.io()), bytes -> {
            stored.add(BackupPartRef.newBuilder()
                    .setPath(key)
                    .setChecksum(BackupFormat.checksum(bytes))
                    .build());
            then(services.retries().run(() -> services.store().put(key, List.of(bytes))), _ -> next.run());
        });
    }

    private static ByteBuffer encode(List<LogRecord> records) {
        SchemaRecords.Builder object = SchemaRecords.newBuilder();
        for (LogRecord record : records) {
            SchemaRecords.Record.Builder encoded = object.addRecordsBuilder().setKey(ByteString.copyFrom(record.key()));
            byte[] value = record.value();
            if (value != null) {
                encoded.setValue(ByteString.copyFrom(value));
            }
        }
        return BackupFormat.encode(object.build());
    }

    private <T> void then(CompletableFuture<T> step, Consumer<T> next) {
        var _ = step.whenComplete((value, failure) -> services.control().execute(() -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.isDone()) {
                next.accept(value);
            }
        }));
    }
}
