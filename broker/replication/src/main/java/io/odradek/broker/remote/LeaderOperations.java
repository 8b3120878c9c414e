package io.odradek.broker.remote;

import com.google.protobuf.ByteString;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.tiering.ActivateRemoteLog;
import io.odradek.wire.control.tiering.AdvanceRemoteStart;
import io.odradek.wire.control.tiering.CommitManifest;
import io.odradek.wire.control.tiering.RemoveRemoteLog;
import io.odradek.wire.control.tiering.TieringOperation;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends one partition's operations to the controller, at most one of each kind at a time. Confined to its event loop. */
final class LeaderOperations {

    private final TierServices services;
    private final Shard loop;
    private final PartitionKey key;
    private final String topic;
    private final Map<TieringOperation.OperationCase, TieringCommitClient.Call> inFlight =
            new EnumMap<>(TieringOperation.OperationCase.class);

    /** The highest start offset that was requested in this leader epoch. */
    private long wantedStart = -1;

    LeaderOperations(TierServices services, Shard loop, PartitionKey key, String topic) {
        this.services = services;
        this.loop = loop;
        this.key = key;
        this.topic = topic;
    }

    Shard loop() {
        return loop;
    }

    void activate(int epoch, long localStart, long logEnd) {
        send(
                operation(epoch)
                        .setActivate(ActivateRemoteLog.newBuilder()
                                .setLocalStartOffset(localStart)
                                .setLogEndOffset(logEnd)),
                _ -> {});
    }

    void remove(int epoch, boolean recalled) {
        send(operation(epoch).setRemove(RemoveRemoteLog.newBuilder().setRecalled(recalled)), _ -> {});
    }

    void advanceStart(int epoch, long offset) {
        wantedStart = Math.max(wantedStart, offset);
        long sent = wantedStart;
        send(operation(epoch).setAdvanceStart(AdvanceRemoteStart.newBuilder().setStartOffset(sent)), _ -> {
            if (wantedStart > sent) {
                advanceStart(epoch, wantedStart);
            }
        });
    }

    /** @param onRejected runs after an error that the metadata image will not show; any other result is awaited there */
    void commit(
            int epoch,
            long expectedGeneration,
            ManifestRef manifest,
            RemoteCompaction compaction,
            boolean repair,
            Runnable onRejected) {
        CommitManifest.Builder commit = CommitManifest.newBuilder()
                .setExpectedGeneration(expectedGeneration)
                .setManifest(ByteString.copyFrom(manifest.toBytes()))
                .setCompaction(compaction.toProto())
                .setOnlyNewKeys(!repair);
        send(operation(epoch).setCommit(commit), result -> {
            if (result.error() == ErrorCode.INVALID_REQUEST || result.error() == ErrorCode.THROTTLING_QUOTA_EXCEEDED) {
                services.problems().report(TieringProblem.Kind.COMMIT_FAILED, key, topic, result.message());
                onRejected.run();
            }
        });
    }

    /** The image usually shows a commit before its response arrives. */
    void endCommit(boolean committed) {
        TieringCommitClient.@Nullable Call call = inFlight.remove(TieringOperation.OperationCase.COMMIT);
        if (call != null) {
            call.cancel();
        }
        if (committed) {
            services.problems().resolve(TieringProblem.Kind.COMMIT_FAILED, key);
        }
    }

    void cancelAll() {
        inFlight.values().forEach(TieringCommitClient.Call::cancel);
        inFlight.clear();
        wantedStart = -1;
    }

    private TieringOperation.Builder operation(int epoch) {
        return TieringOperation.newBuilder()
                .setTopicId(Uuids.toProto(key.topicId()))
                .setPartition(key.partition())
                .setLeaderEpoch(epoch);
    }

    private void send(TieringOperation.Builder operation, Consumer<TieringCommitClient.Result> callback) {
        TieringOperation.OperationCase kind = operation.getOperationCase();
        if (!inFlight.containsKey(kind)) {
            inFlight.put(kind, services.commits().submit(operation.build(), loop, result -> {
                inFlight.remove(kind);
                callback.accept(result);
            }));
        }
    }
}
