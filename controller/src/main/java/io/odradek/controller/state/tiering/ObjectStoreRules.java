package io.odradek.controller.state.tiering;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.CompletePurge;
import io.odradek.wire.control.tiering.PinBackup;
import io.odradek.wire.control.tiering.ProposeStoreId;
import io.odradek.wire.control.tiering.ReportStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides a broker's operations that concern the whole bucket: its identity, purge tasks and the backup pin.
 *
 * @param image includes the earlier operations of the request
 */
record ObjectStoreRules(ClusterImage image, int brokerId, long brokerEpoch) {

    private static final int REASON_CHARS_MAX = 500;
    private static final int KEY_CHARS_MAX = 1024;

    /** The first proposal wins. One from before the feature was raised may name a marker that is long gone. */
    List<MetadataRecord> propose(ProposeStoreId request) throws ItemRejectedException {
        TieringImage tiering = image.tiering();
        if (!BucketLayout.isValidStoreId(request.getStoreId())) {
            throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, "The store id is invalid.");
        }
        if (tiering.storeId().equals(request.getStoreId())) {
            return List.of();
        }
        if (!tiering.storeId().isEmpty() || request.getMetadataOffset() < tiering.enabledOffset()) {
            throw new ItemRejectedException(ErrorCode.INVALID_UPDATE_VERSION, "The proposal is outdated.");
        }
        return List.of(TieringRecords.storeId(request.getStoreId()));
    }

    /** Even an unchanged result is stored, so that an earlier report cannot overtake it. */
    List<MetadataRecord> report(ReportStore request) throws ItemRejectedException {
        requireStore(request.getStoreId());
        String reason = request.getVerified() ? "" : request.getReason();
        var report = new StoreVerification(
                request.getVerified(),
                reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX)),
                brokerEpoch,
                request.getSequence());
        @Nullable StoreVerification known = image.tiering().verifications().get(brokerId);
        return known == null || report.isNewerThan(known)
                ? List.of(TieringRecords.verification(brokerId, report))
                : List.of();
    }

    List<MetadataRecord> completePurge(CompletePurge request) throws ItemRejectedException {
        @Nullable PurgeTask task = image.tiering().purgeTasks().get(request.getDirectory());
        if (task == null || task.metadataOffset() != request.getMetadataOffset()) {
            return List.of();
        }
        requireVerified();
        return List.of(TieringRecords.purged(task.directory()));
    }

    List<MetadataRecord> pin(PinBackup request) throws ItemRejectedException {
        requireStore(request.getStoreId());
        BackupPin pin = BackupPin.fromProto(request.getBackup());
        if (pin.imageOffset() < 0
                || pin.imageOffset() > image.offset()
                || pin.key().length() > KEY_CHARS_MAX
                || !ObjectKeys.isKey(pin.key())) {
            throw new ItemRejectedException(ErrorCode.INVALID_REQUEST, "The backup's offset or key is invalid.");
        }
        if (image.tiering().isBackedUp(pin.imageOffset())) {
            return List.of();
        }
        // The broker that began the later attempt may have deleted this backup.
        if (pin.imageOffset() < image.tiering().backupAttempt().getId()) {
            throw new ItemRejectedException(ErrorCode.INVALID_UPDATE_VERSION, "Another backup has begun.");
        }
        requireVerified();
        return List.of(TieringRecords.backup(pin));
    }

    private void requireStore(String storeId) throws ItemRejectedException {
        if (storeId.isEmpty() || !storeId.equals(image.tiering().storeId())) {
            throw new ItemRejectedException(
                    ErrorCode.INVALID_UPDATE_VERSION, "The cluster does not have that store id.");
        }
    }

    /** In a wrong bucket, every directory is empty and a backup is lost. */
    private void requireVerified() throws ItemRejectedException {
        if (!image.tiering().isVerified(brokerId)) {
            throw new ItemRejectedException(
                    ErrorCode.OPERATION_NOT_ATTEMPTED, "The broker has not verified the object store.");
        }
    }
}
