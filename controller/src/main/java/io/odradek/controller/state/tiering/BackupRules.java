package io.odradek.controller.state.tiering;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.BackupPhase;
import io.odradek.wire.control.tiering.BeginBackup;
import io.odradek.wire.control.tiering.EndBackup;
import io.odradek.wire.control.tiering.ReportBackupPhase;
import java.util.List;
import java.util.Objects;

/**
 * Decides the operations that take a backup through its phases. A phase begins when every participant has finished the
 * previous one, so the metadata log orders the steps of all brokers, and no clock is involved.
 *
 * @param image includes the earlier operations of the request
 * @param offset that of the batch that is being decided
 */
record BackupRules(ClusterImage image, int brokerId, long offset, long wallMs) {

    private static final int PROBLEM_CHARS_MAX = 300;

    /** Replaces any attempt in progress. */
    List<MetadataRecord> begin(BeginBackup request) throws ItemRejectedException {
        BackupAttempt current = image.tiering().backupAttempt();
        if (current.getToken() == request.getToken()) {
            return List.of();
        }
        List<Integer> participants = image.brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerImage::id)
                .sorted()
                .toList();
        if (current.getId() != request.getPreviousId() || current.getId() == offset) {
            throw new ItemRejectedException(ErrorCode.INVALID_UPDATE_VERSION, "Another backup has begun.");
        }
        if (!participants.contains(brokerId) || !image.tiering().isVerified(brokerId)) {
            throw new ItemRejectedException(
                    ErrorCode.OPERATION_NOT_ATTEMPTED, "The broker is fenced, or has not verified the object store.");
        }
        BackupAttempt.Builder attempt = BackupAttempt.newBuilder()
                .setId(offset)
                .setToken(request.getToken())
                .setHoldMs(request.getHoldMs())
                .setPhase(BackupPhase.HOLD)
                .addAllParticipants(participants)
                .addAllWaiting(participants)
                .setCoordinatorEpochs(coordinatorEpochs());
        transactionPartitions().stream()
                .filter(partition -> !participants.contains(partition.leader()))
                .findFirst()
                .ifPresent(partition -> attempt.setProblem(
                        CoordinatorTopics.TRANSACTIONS + "-" + partition.partition() + " has no leader"));
        return set(attempt);
    }

    /** A report of an earlier phase or attempt is ignored, like one from a broker that has restarted. */
    List<MetadataRecord> report(ReportBackupPhase request) {
        BackupAttempt current = image.tiering().backupAttempt();
        if (request.getId() != current.getId()
                || request.getPhase() != current.getPhase()
                || !current.getWaitingList().contains(brokerId)
                || Objects.requireNonNull(image.brokers().get(brokerId)).epoch() > current.getId()) {
            return List.of();
        }
        BackupAttempt.Builder next = current.toBuilder()
                .clearWaiting()
                .addAllWaiting(current.getWaitingList().stream()
                        .filter(id -> id != brokerId)
                        .toList());
        if (current.getProblem().isEmpty()) {
            next.setProblem(problem(current, request));
        }
        if (next.getWaitingCount() == 0) {
            advance(next);
        }
        return set(next);
    }

    /** A coordinator that was elected before the last sample was taken does not hold back its markers. */
    private String problem(BackupAttempt current, ReportBackupPhase request) {
        if (current.getPhase() != BackupPhase.STORE && current.getCoordinatorEpochs() != coordinatorEpochs()) {
            return "a transaction coordinator moved during the cut";
        }
        String problem = request.getProblem();
        return problem.substring(0, Math.min(problem.length(), PROBLEM_CHARS_MAX));
    }

    private void advance(BackupAttempt.Builder attempt) {
        attempt.setPhase(BackupPhase.forNumber(attempt.getPhaseValue() + 1));
        if (attempt.getPhase() == BackupPhase.CUT) {
            attempt.setCutOffset(offset).setCutMs(wallMs);
        }
        if (attempt.getPhase() != BackupPhase.UPLOAD) {
            attempt.addAllWaiting(attempt.build().getParticipantsList());
        }
    }

    List<MetadataRecord> end(EndBackup request) {
        BackupAttempt current = image.tiering().backupAttempt();
        return current.getToken() != request.getToken() || current.getPhase() == BackupPhase.ENDED
                ? List.of()
                : set(BackupAttempt.newBuilder().setId(current.getId()).setToken(current.getToken()));
    }

    /** Epochs only rise, so this changes with every election, and when the topic is created. */
    private long coordinatorEpochs() {
        return transactionPartitions().stream()
                .mapToLong(partition -> partition.leaderEpoch() + 1L)
                .sum();
    }

    private List<PartitionImage> transactionPartitions() {
        return image.topic(CoordinatorTopics.TRANSACTIONS)
                .<List<PartitionImage>>map(topic -> topic.partitions())
                .orElse(List.of());
    }

    private static List<MetadataRecord> set(BackupAttempt.Builder attempt) {
        return List.of(TieringRecords.backupAttempt(attempt.build()));
    }
}
