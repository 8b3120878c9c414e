package io.odradek.controller.state.tiering;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.TieringImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.TieringOperation;
import io.odradek.wire.control.tiering.TieringResult;
import java.util.List;

/** The controller command that applies one broker's tiered storage operations, each on its own, in one batch. */
public final class AlterTiering {

    /** Keeps the batch far below the size limit. */
    private static final int OPERATIONS_MAX = 2_000;

    private final CommandContext context;
    private final AlterTieringRequest request;
    private final long wallMs;

    private AlterTiering(CommandContext context, AlterTieringRequest request, long wallMs) {
        this.context = context;
        this.request = request;
        this.wallMs = wallMs;
    }

    /** @param wallMs the time of the request, in epoch milliseconds */
    public static Decision<AlterTieringResponse> decide(
            CommandContext context, AlterTieringRequest request, long wallMs) {
        return new AlterTiering(context, request, wallMs)
                .decide()
                .because(CauseCode.BROKER_REQUEST.because("reported by broker " + request.getBrokerId()));
    }

    private Decision<AlterTieringResponse> decide() {
        AlterTieringResponse.Builder response = AlterTieringResponse.newBuilder();
        ErrorCode error = checkRequest();
        if (error != ErrorCode.NONE) {
            return Decision.reply(response.setErrorCode(error.code()).build());
        }
        DraftBatch draft = new DraftBatch(context.image());
        for (TieringOperation operation : request.getOperationsList()) {
            try {
                draft.addAll(apply(draft.image(), operation));
                response.addResults(TieringResult.getDefaultInstance());
            } catch (ItemRejectedException rejection) {
                response.addResults(TieringResult.newBuilder()
                        .setErrorCode(rejection.error().code().code())
                        .setErrorMessage(rejection.error().message()));
            }
        }
        return Decision.of(draft.records(), response.build());
    }

    private ErrorCode checkRequest() {
        // A replaced controller that does not know it yet would reject operations that its successor accepts.
        if (request.getMetadataOffset() >= context.nextOffset()) {
            return ErrorCode.NOT_CONTROLLER;
        }
        return request.getOperationsCount() > OPERATIONS_MAX
                ? ErrorCode.INVALID_REQUEST
                : BrokerEpochs.check(context, request.getBrokerId(), request.getBrokerEpoch())
                        .code();
    }

    private List<MetadataRecord> apply(ClusterImage image, TieringOperation operation) throws ItemRejectedException {
        if (!FeatureLevels.hasTieredStorage(image)) {
            throw new ItemRejectedException(ErrorCode.UNSUPPORTED_VERSION, TieringImage.FEATURE + " is 0.");
        }
        int broker = request.getBrokerId();
        var store = new ObjectStoreRules(image, broker, request.getBrokerEpoch());
        var backups = new BackupRules(image, broker, context.nextOffset(), wallMs);
        return switch (operation.getOperationCase()) {
            case ACTIVATE -> new RemoteLogRules(image, broker, operation).activate(operation.getActivate());
            case COMMIT -> new RemoteLogRules(image, broker, operation).commit(operation.getCommit());
            case ADVANCE_START ->
                new RemoteLogRules(image, broker, operation).advanceStart(operation.getAdvanceStart());
            case REMOVE ->
                new RemoteLogRules(image, broker, operation)
                        .remove(operation.getRemove(), wallMs, context.nextOffset());
            case PROPOSE_STORE_ID -> store.propose(operation.getProposeStoreId());
            case REPORT_STORE -> store.report(operation.getReportStore());
            case COMPLETE_PURGE -> store.completePurge(operation.getCompletePurge());
            case PIN_BACKUP -> store.pin(operation.getPinBackup());
            case BEGIN_BACKUP -> backups.begin(operation.getBeginBackup());
            case REPORT_BACKUP_PHASE -> backups.report(operation.getReportBackupPhase());
            case END_BACKUP -> backups.end(operation.getEndBackup());
            case OPERATION_NOT_SET ->
                throw new ItemRejectedException(
                        ErrorCode.UNSUPPORTED_VERSION, "The controller does not know this operation.");
        };
    }
}
