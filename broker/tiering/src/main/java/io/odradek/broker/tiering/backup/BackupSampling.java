package io.odradek.broker.tiering.backup;

import com.google.protobuf.ByteString;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.remote.TieringCommitClient;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.wire.backup.BackupFormat;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupPart;
import io.odradek.wire.control.backup.CoordinatorSnapshot;
import io.odradek.wire.control.backup.PartitionCut;
import io.odradek.wire.control.tiering.BackupAttempt;
import io.odradek.wire.control.tiering.BackupPhase;
import io.odradek.wire.control.tiering.ReportBackupPhase;
import io.odradek.wire.control.tiering.TieringOperation;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One broker's work for one backup. It runs each phase with the leaderships of the image that announces it, and reports
 * when it is done. Confined to the control event loop.
 */
final class BackupSampling {

    /** The result of a step that succeeded; any other is the problem. */
    private static final String OK = "";

    private record Snapshot(String topic, int partition, List<CoordinatorRecord> records) {}

    private final TierServices services;
    private final BackupSources sources;
    private final long id;
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final List<PartitionCut> cuts = new ArrayList<>();

    /** The partitions of {@code __transaction_state} that were asked to hold their markers. */
    private List<PartitionKey> holding = List.of();

    private BackupPhase phase = BackupPhase.ENDED;
    private TieringCommitClient.@Nullable Call report;
    private boolean cancelled;
    private long highestEndOffset;

    BackupSampling(TierServices services, BackupSources sources, long id) {
        this.services = services;
        this.sources = sources;
        this.id = id;
    }

    long id() {
        return id;
    }

    void advance(ClusterImage image) {
        BackupAttempt attempt = image.tiering().backupAttempt();
        boolean futile = !attempt.getProblem().isEmpty();
        if (futile) {
            var _ = release();
        }
        if (attempt.getPhase() == phase) {
            return;
        }
        BackupPhase begun = attempt.getPhase();
        phase = begun;
        CompletableFuture<String> work = switch (begun) {
            case HOLD -> futile ? CompletableFuture.completedFuture(OK) : hold(image, attempt.getHoldMs());
            case OFFSETS -> sampleOffsets(image);
            case CUT -> sampleCut(image);
            case STORE -> firstProblem(List.of(release(), store(image)));
            case UPLOAD, ENDED, UNRECOGNIZED -> CompletableFuture.completedFuture(OK);
        };
        var _ = work.whenCompleteAsync(
                (problem, failure) -> report(
                        begun,
                        failure == null
                                ? problem
                                : "broker " + services.brokerId() + ": "
                                        + ObjectStoreException.of(failure).getMessage()),
                services.control()::execute);
    }

    void cancel() {
        cancelled = true;
        var _ = release();
        if (report != null) {
            report.cancel();
        }
    }

    private void report(BackupPhase finished, String problem) {
        if (cancelled) {
            return;
        }
        if (report != null) {
            report.cancel();
        }
        var done = ReportBackupPhase.newBuilder().setId(id).setPhase(finished).setProblem(problem);
        report = services.commits()
                .submit(TieringOperation.newBuilder().setReportBackupPhase(done).build(), services.control(), _ -> {});
    }

    private CompletableFuture<String> hold(ClusterImage image, int leaseMs) {
        List<CompletableFuture<String>> results = new ArrayList<>();
        List<PartitionKey> keys = new ArrayList<>();
        forEachLed(image, CoordinatorTopics.TRANSACTIONS, (key, epoch) -> {
            keys.add(key);
            String name = CoordinatorTopics.TRANSACTIONS + "-" + key.partition();
            results.add(call(
                    name,
                    sources.holdMarkers(key, epoch, id, leaseMs),
                    drained -> drained ? OK : "a transaction of " + name + " is still waiting for its markers"));
        });
        holding = keys;
        return firstProblem(results);
    }

    private CompletableFuture<String> release() {
        List<CompletableFuture<String>> results = new ArrayList<>();
        for (PartitionKey key : holding) {
            String name = CoordinatorTopics.TRANSACTIONS + "-" + key.partition();
            results.add(call(
                    name,
                    sources.releaseMarkers(key, id),
                    held -> held ? OK : "the hold on the markers of " + name + " ended before the cut was taken"));
        }
        holding = List.of();
        return firstProblem(results);
    }

    private CompletableFuture<String> sampleOffsets(ClusterImage image) {
        List<CompletableFuture<String>> results = new ArrayList<>();
        for (String topic : List.of(CoordinatorTopics.GROUPS, CoordinatorTopics.SHARES)) {
            forEachLed(
                    image,
                    topic,
                    (key, epoch) -> results.add(call(
                            topic + "-" + key.partition(), sources.snapshot(topic, key, epoch), records -> {
                                snapshots.add(new Snapshot(topic, key.partition(), records));
                                return OK;
                            })));
        }
        return firstProblem(results);
    }

    private CompletableFuture<String> sampleCut(ClusterImage image) {
        record Sample(List<PartitionCut> cuts, long highestEndOffset) {}
        return sources.replicas()
                .gather(replicas ->
                        new Sample(CutSampler.sample(replicas, image), CutSampler.highestEndOffset(replicas)))
                .thenApplyAsync(
                        sampled -> {
                            for (Sample sample : sampled) {
                                cuts.addAll(sample.cuts());
                                highestEndOffset = Math.max(highestEndOffset, sample.highestEndOffset());
                            }
                            return OK;
                        },
                        services.control()::execute);
    }

    private CompletableFuture<String> store(ClusterImage image) {
        if (!services.isStoreWritable()) {
            return CompletableFuture.completedFuture(
                    "broker " + services.brokerId() + " has not verified the object store, or may not write to it");
        }
        String key = BackupKey.part(BucketLayout.of(image).backups(), id, services.brokerId())
                .toString();
        return CompletableFuture.supplyAsync(this::encode, services.io())
                .thenCompose(bytes ->
                        services.retries().run(() -> services.store().put(key, List.of(bytes))))
                .thenApply(_ -> OK);
    }

    /** Runs on an I/O thread, after the last sample. */
    private ByteBuffer encode() {
        BackupPart.Builder part = BackupPart.newBuilder().addAllCuts(cuts).setHighestEndOffset(highestEndOffset);
        for (Snapshot snapshot : snapshots) {
            CoordinatorSnapshot.Builder encoded =
                    part.addCoordinatorsBuilder().setTopic(snapshot.topic).setPartition(snapshot.partition);
            for (CoordinatorRecord record : snapshot.records) {
                encoded.addRecords(CoordinatorSnapshot.Record.newBuilder()
                        .setKey(ByteString.copyFrom(record.keyBytes()))
                        .setValue(ByteString.copyFrom(Objects.requireNonNull(record.valueBytes()))));
            }
        }
        return BackupFormat.encode(part.build());
    }

    /** Passes the key and the leader epoch of each partition of the topic that this broker leads. */
    private void forEachLed(ClusterImage image, String name, BiConsumer<PartitionKey, Integer> action) {
        image.topic(name)
                .ifPresent(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() == services.brokerId())
                        .forEach(partition -> action.accept(
                                new PartitionKey(topic.id(), partition.partition()), partition.leaderEpoch())));
    }

    /** @param onResponse runs on the control event loop, and returns the step's result */
    private <R> CompletableFuture<String> call(String name, CompletableFuture<R> call, Function<R, String> onResponse) {
        return call.handleAsync(
                (response, failure) -> failure == null
                        ? onResponse.apply(response)
                        : "the coordinator of " + name + " is unavailable: " + failure.getMessage(),
                services.control()::execute);
    }

    /** Waits for all. */
    private static CompletableFuture<String> firstProblem(List<CompletableFuture<String>> results) {
        return Futures.all(results)
                .thenApply(problems -> problems.stream()
                        .filter(problem -> !problem.isEmpty())
                        .findFirst()
                        .orElse(OK));
    }
}
