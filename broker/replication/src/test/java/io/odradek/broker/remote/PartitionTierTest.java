package io.odradek.broker.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.replica.partition.ReplicaLogAdapter;
import io.odradek.broker.replica.partition.ShardBrokerView;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.rules.ReplicationPolicy;
import io.odradek.broker.support.ManualShard;
import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TieringRecords;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.tiering.RemoteCompaction;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.Retention;
import io.odradek.log.remote.ManifestRef;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.tiering.TieringOperation;
import io.odradek.wire.control.tiering.TieringResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A tiered replica's state, its job queue and the commit client, against a controller that the test plays. */
final class PartitionTierTest {

    private static final PartitionKey KEY = new PartitionKey(new UUID(1, 1), 0);
    private static final UUID INCARNATION = new UUID(2, 2);
    private static final RemoteLogHead HEAD = RemoteLogHead.empty("d/", 0, 0);

    private final ManualShard loop = new ManualShard();
    private final FakeTransport transport = new FakeTransport();
    private final MetadataView view = new MetadataView();
    private final TopicConfigs configs = TopicConfigs.ofBroker(Map.of(), 1);
    private final TierServices services = new TierServices(new TierServices.Context(
            1,
            INCARNATION,
            new SimObjectStore(),
            loop,
            Runnable::run,
            new SplittableRandom(1),
            transport,
            view,
            configs,
            1L << 30));
    private final List<String> trace = new ArrayList<>();
    private final PartitionReplica replica;
    private final PartitionTier tier;

    private final class Job implements ManifestJob {
        final String name;

        @Nullable
        ManifestJobRun current;

        Job(String name) {
            this.name = name;
        }

        @Override
        public void start(ManifestJobRun run) {
            current = run;
            trace.add(name + " starts for " + run.nextGeneration());
        }

        @Override
        public void cancelled() {
            trace.add(name + " cancelled");
        }

        ManifestJobRun run() {
            return Objects.requireNonNull(current);
        }

        void commit(long end) {
            run().commit(ManifestRef.empty(end, 0), outcome -> trace.add(name + " " + outcome));
            loop.run();
        }
    }

    PartitionTierTest() throws LogException {
        var log = PartitionLog.open(
                new SimDisk(new SplittableRandom(1)), Path.of("/logs/t-0"), LogConfig.DEFAULT, OpenInfo.UNKNOWN, 0);
        replica = new PartitionReplica(
                new ReplicationPolicy(1, Durability.SYNC, 1, 1, false),
                new ShardBrokerView(loop),
                new ReplicaLogAdapter(log),
                0);
        view.addListener(services);
        publish(
                ImageRecords.broker(new BrokerImage(1, 7, INCARNATION, List.of(), "", false, false, List.of())),
                TieringRecords.storeId("s"),
                config("remote.storage.enable", "true"));
        tier = new PartitionTier(services, loop, view::current, KEY, "t", replica, log, settings());
        apply(1, 0);
    }

    private static MetadataRecord config(String key, String value) {
        return ImageRecords.config(ConfigResource.topic("t"), key, value);
    }

    private static MetadataRecord head(RemoteLogHead head) {
        return TieringRecords.head(KEY.topicId(), 0, head);
    }

    private static RemoteLogHead committed(long end) {
        return HEAD.next(ManifestRef.empty(end, 0), RemoteCompaction.NONE);
    }

    private TopicTierSettings settings() {
        return TopicTierSettings.of(configs, view.current(), "t", Retention.FOREVER, null);
    }

    private void publish(MetadataRecord... records) {
        view.publish(ImageDelta.between(
                view.current(), view.current().apply(view.current().offset() + 1, 1, List.of(records))));
    }

    private void apply(int leader, int epoch, MetadataRecord... records) {
        publish(records);
        tier.update(settings());
        var _ = replica.apply(
                new PartitionImage(
                        0,
                        List.of(1, 2),
                        List.of(leader),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        leader,
                        epoch,
                        epoch,
                        false),
                IsrRequirement.ofReplicas(1),
                0);
        tier.publish();
        loop.run();
    }

    private Job submit(String name) {
        Job job = new Job(name);
        assertTrue(tier.submit(job));
        assertTrue(tier.submit(job));
        loop.run();
        return job;
    }

    private void respond(ErrorCode error) {
        var response = AlterTieringResponse.newBuilder();
        transport
                .tieringRequests
                .getLast()
                .getOperationsList()
                .forEach(_ -> response.addResults(TieringResult.newBuilder().setErrorCode(error.code())));
        transport.tieringResponses.getLast().complete(response.build());
        loop.run();
    }

    private void loseResponse() {
        transport.tieringResponses.getLast().completeExceptionally(new IllegalStateException("timeout"));
        loop.advanceMs(2_000);
    }

    @Test
    void offsetsAndModeFollowTheHeadAndTheConfigs() {
        assertEquals(TierMode.ACTIVATING, tier.mode());
        assertEquals(0, tier.localDeletionLimit());
        assertFalse(tier.submit(new Job("early")));
        apply(1, 0, head(HEAD.withStartOffset(5).next(ManifestRef.empty(20, 0), new RemoteCompaction(8, 0, 0))));
        assertEquals(
                List.of(5L, 8L, 20L),
                List.of(tier.logStartOffset(), tier.localReadableStart(), tier.localDeletionLimit()));
        long seenAt = view.current().offset();
        apply(1, 0, config("remote.log.copy.disable", "true"));
        assertEquals(TierMode.COPY_DISABLED, tier.mode());
        assertEquals(seenAt, tier.headOffset());
        apply(1, 1, config("remote.storage.enable", "false"));
        assertEquals(TierMode.RECALLING, tier.mode());
        assertEquals(5, tier.localDeletionLimit());
        apply(1, 1, config("remote.log.delete.on.disable", "true"));
        assertEquals(TierMode.REMOVING, tier.mode());
    }

    @Test
    void aCommitIsRetriedAndEndsOnlyWithTheImage() {
        apply(1, 0, head(HEAD));
        Job upload = submit("upload");
        var _ = submit("sweep");
        upload.commit(10);
        upload.run().finish();
        loseResponse();
        assertEquals(transport.tieringRequests.get(0), transport.tieringRequests.get(1));
        respond(ErrorCode.NONE);
        assertEquals(List.of("upload starts for 1"), trace);
        apply(1, 0, head(committed(10)));
        assertEquals(List.of("upload starts for 1", "upload COMMITTED", "sweep starts for 2"), trace);
    }

    @Test
    void aCommitIsRejectedByAnotherManifestOrByTheController() {
        apply(1, 0, head(HEAD));
        Job job = submit("job");
        job.commit(10);
        apply(1, 0, head(committed(11)));
        respond(ErrorCode.INVALID_UPDATE_VERSION);
        job.commit(5);
        assertEquals(
                1,
                transport.tieringRequests.getLast().getOperations(0).getCommit().getExpectedGeneration());
        respond(ErrorCode.INVALID_REQUEST);
        assertEquals(List.of("job starts for 1", "job REJECTED", "job REJECTED"), trace);
        assertEquals(
                TieringProblem.Kind.COMMIT_FAILED,
                services.problems().current().getFirst().kind());
    }

    @Test
    void theEndOfLeadershipCancelsJobsRetriesAndProblems() {
        apply(1, 0, head(HEAD));
        Job running = submit("running");
        var _ = submit("queued");
        running.commit(10);
        tier.report(TieringProblem.Kind.UPLOAD_FAILED, "down");
        apply(2, 1);
        loseResponse();
        assertEquals(
                List.of("running starts for 1", "running CANCELLED", "running cancelled", "queued cancelled"), trace);
        assertEquals(1, transport.tieringRequests.size());
        assertEquals(List.of(), services.problems().current());
        assertFalse(tier.submit(running));
    }

    @Test
    void oneCallIsInFlightAndStartOffsetsAreCoalesced() {
        apply(1, 0, head(HEAD));
        List.of(5L, 9L, 7L).forEach(tier::advanceStart);
        for (int i = 0; i <= TieringCommitClient.OPERATIONS_PER_CALL; i++) {
            var _ = services.commits().submit(TieringOperation.getDefaultInstance(), loop, _ -> trace.add("done"));
        }
        loop.run();
        for (int i = 0; i < 3; i++) {
            assertEquals(i + 1, transport.tieringRequests.size());
            respond(ErrorCode.NONE);
        }
        assertEquals(
                List.of(1, TieringCommitClient.OPERATIONS_PER_CALL, 2),
                transport.tieringRequests.stream()
                        .map(AlterTieringRequest::getOperationsCount)
                        .toList());
        assertEquals(
                9,
                transport
                        .tieringRequests
                        .getLast()
                        .getOperations(1)
                        .getAdvanceStart()
                        .getStartOffset());
        assertEquals(TieringCommitClient.OPERATIONS_PER_CALL + 1, trace.size());
    }

    @Test
    void settingsAreResolvedAndUpdated() {
        publish(
                config("retention.bytes", "100"),
                config("local.retention.ms", "7"),
                config("remote.copy.lag.ms", "-1"),
                ImageRecords.config(ConfigResource.brokerDefault(), "remote.log.cache.bytes", "2000000"));
        assertEquals(new Retention(7, 100), settings().localRetention());
        assertEquals(
                List.of(7L, 100L), List.of(settings().copyLagMs(), settings().copyLagBytes()));
        assertEquals(2_000_000, services.settings().cacheBytes());
        assertEquals(30e9, (double) services.retryDelayNanos(5_000), 6e9);
    }

    @Test
    void problemsAreBoundedByKindAndKeepTheirStart() {
        TieringProblems problems = services.problems();
        for (int i = 0; i < 2 * TieringProblems.PARTITIONS_PER_KIND; i++) {
            problems.report(TieringProblem.Kind.UPLOAD_FAILED, new PartitionKey(KEY.topicId(), i), "t", "down");
        }
        problems.report(TieringProblem.Kind.BACKUP_FAILED, "first");
        loop.advanceMs(10);
        problems.report(TieringProblem.Kind.BACKUP_FAILED, "two\nlines");
        assertEquals(
                new TieringProblem(TieringProblem.Kind.BACKUP_FAILED, null, "", "two lines", 0),
                problems.current().getLast());
        problems.resolve(TieringProblem.Kind.BACKUP_FAILED);
        assertEquals(TieringProblems.PARTITIONS_PER_KIND, problems.current().size());
    }

    @Test
    void operationsBeyondThePendingLimitAreRefusedUntilTheControllerResponds() {
        apply(1, 0, head(HEAD));
        List<ErrorCode> results = new ArrayList<>();
        Runnable submit = () -> {
            var _ = services.commits()
                    .submit(TieringOperation.getDefaultInstance(), loop, result -> results.add(result.error()));
            loop.run();
        };
        for (int i = 0; i <= 100_000; i++) {
            submit.run();
        }
        assertEquals(List.of(ErrorCode.THROTTLING_QUOTA_EXCEEDED), results);
        respond(ErrorCode.NONE);
        submit.run();
        for (int call = 0; call < 100; call++) {
            respond(ErrorCode.NONE);
        }
        assertEquals(100_001, Collections.frequency(results, ErrorCode.NONE));
    }
}
