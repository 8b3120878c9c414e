package io.odradek.sim;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.schemas.store.TopicSchemaLog;
import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaLog.AppendResult;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.tier.RestoredBackup;
import io.odradek.testing.Effort;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.odradek.wire.message.AppendSchemasRequest;
import io.odradek.wire.message.AppendSchemasResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.MetadataRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the registry's log, with the conditional append and the committed end, in simulated clusters. */
@VirtualTime
final class SchemaLogTest {
    private static final String TOPIC = SchemasTopic.NAME;
    private static final SimPartition AT = new SimPartition(TOPIC, 0);
    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");
    private static final Map<String, String> BACKUPS =
            Map.of("remote.log.backup.interval.ms", "1000", "remote.log.storage.default.enable", "true");

    @Test
    void firstAppendCreatesTheTopicAndOnlyOneAppendWinsAnOffset() {
        Script script = new Script(Map.of());
        TopicSchemaLog first = script.open(1);
        TopicSchemaLog second = script.open(2);
        assertEquals(0, script.get(first.committedEnd()));
        assertEquals(new SchemaLog.Chunk(List.of(), 0), script.get(first.read(0)));
        assertTrue(script.image().topic(TOPIC).isEmpty());

        script.append(first, 0, "a");
        assertEquals(1, script.get(second.committedEnd()));
        assertEquals(3, script.cluster.partition(AT).replicas().size());
        Map<String, String> configs = script.image().configsOf(ConfigResource.topic(TOPIC));
        assertEquals("compact", configs.get("cleanup.policy"));
        assertEquals("2", configs.get("min.insync.replicas"));

        for (long wrong : new long[] {-1, 0, 2}) {
            assertInstanceOf(AppendResult.Conflict.class, script.get(second.append(wrong, records("x"))));
        }
        var racing = List.of(first.append(1, records("b", "c")), second.append(1, records("b", "c")));
        assertEquals(
                1,
                racing.stream()
                        .map(script::get)
                        .filter(AppendResult.Committed.class::isInstance)
                        .count());
        assertInstanceOf(AppendResult.Rejected.class, script.get(first.append(3, records("x".repeat(5 << 20)))));
        assertEquals(records("a", "b", "c"), List.copyOf(script.readAll(second).values()));
    }

    @Test
    void conditionalAcksAreInvalidForOtherTopics() {
        Script script = new Script(Map.of());
        script.cluster.createTopic("other", 1, 3, Map.of());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, script.appendAsClient("other", 0));
    }

    @Test
    void brokersNeedNoAclsButClientsDo() {
        Script script =
                new Script(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        script.append(script.open(1), 0, "a");
        assertEquals(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, script.appendAsClient(TOPIC, 1));
        for (int node = 1; node <= 3; node++) {
            assertEquals(Map.of(0L, record("a")), script.readAll(script.open(node)));
        }
    }

    @Test
    void isolatedLeaderReportsNoStaleEnd() {
        Script script = new Script(Map.of(), 6);
        script.createOn(List.of(4, 5, 6), COMPACT);
        TopicSchemaLog onLeader = script.open(4);
        TopicSchemaLog elsewhere = script.open(1);
        script.append(onLeader, 0, "a");
        script.isolate(4);
        script.append(elsewhere, 1, "b");
        assertTrue(script.failure(onLeader.committedEnd()).contains("has not confirmed"));
        script.failure(onLeader.append(1, records("x")));
        script.cluster.world.streams().heal();
        assertEquals(records("a", "b"), List.copyOf(script.readAll(onLeader).values()));
        assertFalse(onLeader.replaced().isDone());
    }

    @Test
    void leaderThatIsReassignedWithinItsLeaseReportsNoStaleEnd() {
        Script script = new Script(Map.of(), 5);
        script.createOn(List.of(4, 5), COMPACT);
        TopicSchemaLog onLeader = script.open(4);
        TopicSchemaLog elsewhere = script.open(1);
        script.append(elsewhere, 0, "a");
        script.isolate(4);
        var move = new ReassignableTopic(TOPIC, List.of(new ReassignablePartition(0, List.of(5))));
        script.cluster
                .client()
                .call(
                        1,
                        AlterPartitionReassignmentsRequest.builder()
                                .topics(List.of(move))
                                .build(),
                        0,
                        _ -> {},
                        _ -> {});
        script.cluster.await(
                "the leader moves", 500, () -> script.cluster.partition(AT).leader() == 5);
        script.append(elsewhere, 1, "b");
        script.failure(onLeader.committedEnd());
    }

    @Test
    void nodeWithOldMetadataDoesNotReportAnEmptyLog() {
        Script script = new Script(Map.of(), 4);
        TopicSchemaLog lagging = script.open(4);
        script.isolate(4);
        script.append(script.open(1), 0, "a");
        script.failure(lagging.committedEnd());
    }

    @Test
    void pausedLeaderDelaysOthersOnlyUntilTheFailover() {
        Script script = new Script(Map.of(), 6);
        script.createOn(List.of(4, 5, 6), COMPACT);
        TopicSchemaLog log = script.open(1);
        script.append(log, 0, "a");
        script.readAll(log);
        script.cluster.hosts.get(3).pause();
        List<CompletableFuture<?>> calls = List.of(log.committedEnd(), log.read(1), log.append(1, records("b")));
        script.cluster.await(
                "the failover", 5_000, () -> script.cluster.partition(AT).leader() != 4);
        script.cluster.await(
                "the calls end",
                200,
                () -> calls.getFirst().isDone() && calls.getLast().isDone());
        CompletableFuture<AppendResult> append = log.append(1, records("b"));
        script.cluster.await(
                "the next append is read",
                200,
                () -> append.isDone() && calls.get(1).isDone());
        assertInstanceOf(AppendResult.Committed.class, append.join());
    }

    @Test
    void topicThatWouldLoseSchemasIsRefusedUntilItIsFixed() {
        Script script = new Script(Map.of());
        TopicSchemaLog log = script.open(1);
        script.cluster.createTopic(TOPIC, 2, 3, COMPACT);
        assertTrue(script.failure(log.append(0, records("a"))).contains("2 partitions"));
        script.delete();
        script.cluster.createTopic(TOPIC, 1, 3, Map.of());
        assertTrue(script.failure(log.committedEnd()).contains("--add-config cleanup.policy=compact"));
        script.alter("cleanup.policy", "compact");
        script.append(log, 0, "a");
        for (String[] config : new String[][] {
            {"delete.retention.ms", "1000", "86400000"},
            {"delivery.delay.ms", "1000", "0"}
        }) {
            script.alter(config[0], config[1]);
            assertTrue(script.failure(log.append(1, records("x"))).contains(config[0]));
            assertTrue(log.problem().isPresent());
            script.alter(config[0], config[2]);
        }
        assertEquals(Map.of(0L, record("a")), script.readAll(log));
    }

    @Test
    void clientsAutomaticCreationGivesAUsableTopic() {
        Script script = new Script(Map.of("num.partitions", "4"));
        script.requestMetadata();
        assertEquals(3, script.cluster.partition(AT).replicas().size());
        script.append(script.open(1), 0, "a");
    }

    @Test
    void deletedTopicIsNotCreatedAgainAndARestoreResumesIt() {
        Script script = new Script(Map.of("deleted.topic.retention.ms", "3600000"));
        TopicSchemaLog log = script.open(1);
        script.append(log, 0, "a");
        UUID id = script.image().topic(TOPIC).orElseThrow().id();
        script.delete();
        assertTrue(script.failure(log.committedEnd()).contains("--restore"));
        assertTrue(script.failure(script.open(2).append(0, records("x"))).contains("--restore"));
        script.requestMetadata();
        assertTrue(script.image().topic(TOPIC).isEmpty());

        script.create(List.of(), Map.of(UndeleteProtocol.RESTORE_FROM, new DeletedTopicAddress(TOPIC, id).toString()));
        script.append(log, 1, "b");
        assertEquals(records("a", "b"), List.copyOf(script.readAll(log).values()));
        assertFalse(log.replaced().isDone());
    }

    @Test
    void recreatedTopicEndsTheLog() {
        Script script = new Script(Map.of("deleted.topic.retention.ms", "0"));
        TopicSchemaLog log = script.open(1);
        script.append(log, 0, "a");
        assertEquals(0, log.idEpoch());
        script.delete();
        assertTrue(script.failure(log.append(1, records("x"))).contains("was deleted"));
        assertEquals(1, log.idEpoch());
        script.cluster.createTopic(TOPIC, 1, 3, COMPACT);
        script.append(script.open(2), 0, "other");
        assertTrue(script.failure(log.append(1, records("x"))).contains("replaced"));
        assertTrue(log.replaced().isDone());
    }

    @Test
    void aPolicyThatDeletesSchemasIsRefusedAndOneThatDidCountsAsALoss() {
        Script script = new Script(Map.of());
        TopicSchemaLog log = script.open(1);
        script.cluster.createTopic(TOPIC, 1, 3, Map.of());
        script.alter("segment.ms", "3600000");
        assertEquals(0, log.idEpoch());
        script.alter("cleanup.policy", "compact");
        script.append(log, 0, "a");
        assertEquals(1, log.idEpoch());

        script.alter("cleanup.policy", "compact,delete");
        script.alter("cleanup.policy", "compact");
        script.append(log, 1, "b");
        assertEquals(1, log.idEpoch());
    }

    @Test
    void truncationIsDetectedEvenAfterTheLogHasGrownAgain() {
        Script script = new Script(Map.of("min.insync.replicas", "1"), 5);
        script.createOn(List.of(4, 5), Map.of("cleanup.policy", "compact", "unclean.leader.election.enable", "true"));
        TopicSchemaLog log = script.open(1);
        script.append(log, 0, "a");
        script.cluster.hosts.get(4).kill();
        script.append(log, 1, "lost");
        script.readAll(log);
        int epoch = log.idEpoch();
        script.cluster.hosts.get(3).kill();
        script.cluster.hosts.get(4).start();
        script.cluster.await(
                "an unclean election",
                600_000,
                () -> script.cluster.partition(AT).leader() == 5);
        script.append(script.open(2), 1, "b", "c");
        assertTrue(script.failure(log.read(2)).contains("lost committed records"));
        assertTrue(log.idEpoch() > epoch);
        assertTrue(log.replaced().isDone());
    }

    @Test
    void tieredTopicIsLoadedFromTheBucket() {
        TieredScript tiered = new TieredScript();
        Script script = new Script(tiered.cluster);
        TopicSchemaLog log = script.open(1);
        script.append(log, 0, "a");
        script.readAll(log);
        script.alter("remote.storage.enable", "true");
        script.alter("min.cleanable.dirty.ratio", "0.01");
        for (int offset = 1; offset < 6; offset++) {
            script.append(log, offset, offset % 2 == 0 ? "b" : "c");
            script.cluster.run(1_000);
        }
        Map<Long, LogRecord> compacted = Map.of(0L, record("a"), 4L, record("b"), 5L, record("c"));
        tiered.partition(TOPIC, 0).awaitLocalStart(6);
        script.cluster.run(5_000);
        assertEquals(compacted, script.readAll(script.open(2)));
        assertEquals(6, script.get(log.committedEnd()));
        assertTrue(script.get(log.read(1)).nextOffset() > 1);
        assertFalse(log.replaced().isDone());
    }

    @Test
    void backupHasTheSchemasOfItsRecordsAndTheRegistryNeedsNoBucket() {
        TieredScript tiered = new TieredScript(BACKUPS, 3, 1);
        Script script = new Script(tiered.cluster);
        ScriptedPartition orders = tiered.createTopic("orders", Map.of());
        TopicSchemaLog log = script.open(2);
        List<LogRecord> written = new ArrayList<>(List.of(
                LogRecord.of("large", "x".repeat(3 << 20)),
                LogRecord.of("larger", "y".repeat(3 << 20)),
                LogRecord.of("tombstone", null)));
        for (int offset = 0; offset < written.size(); offset++) {
            script.append(log, offset, written.subList(offset, offset + 1));
        }
        written.add(record("just before the cut"));
        script.append(log, written.size() - 1, List.of(written.getLast()));
        orders.produce(null, "uses it");
        RestoredBackup backup = nextBackup(tiered);
        assertEquals(
                1,
                backup.committedRecords(backup.partition(orders.at).orElseThrow())
                        .size());
        assertTrue(written.equals(schemas(backup)), "The backup has other schemas");
        assertTrue(backup.index().getSchemasCount() > 1);

        tiered.store.faults().outage(Fault.STALL);
        script.append(script.open(3), written.size(), "during the outage");
        assertEquals(written.size() + 1, script.readAll(script.open(1)).size());
    }

    @Test
    void backupWithoutTheSchemasIsPartialAndOldCopiesAreDeleted() {
        TieredScript tiered = new TieredScript(BACKUPS, 4, 1);
        Script script = new Script(tiered.cluster);
        tiered.createTopic("orders", Map.of());
        script.createOn(List.of(4), Map.of("cleanup.policy", "compact", "min.insync.replicas", "1"));
        script.append(script.open(1), 0, "a");
        String first = nextBackup(tiered).index().getSchemas(0).getPath();
        tiered.kill(4);
        BackupPin pin = tiered.image().tiering().backup();
        tiered.await(
                "a partial backup is reported",
                () -> requireNonNull(tiered.broker(1).tier()).problems().current().stream()
                        .anyMatch(problem -> problem.message()
                                .contains("partial backup was published: _schemas could not be copied")));
        assertEquals(pin, tiered.image().tiering().backup());

        tiered.start(4);
        assertEquals(records("a"), schemas(nextBackup(tiered)));
        tiered.await(
                "the first copy is deleted", () -> tiered.bucket.read(first).isEmpty());
    }

    private static RestoredBackup nextBackup(TieredScript tiered) {
        long offset = tiered.image().offset();
        tiered.await("a backup is pinned", () -> tiered.image().tiering().isBackedUp(offset + 1));
        return new RestoredBackup(
                tiered.bucket, requireNonNull(tiered.image().tiering().backup()).key());
    }

    private static List<LogRecord> schemas(RestoredBackup backup) {
        return backup.schemas().stream()
                .map(record -> new LogRecord(
                        record.getKey().toByteArray(),
                        record.hasValue() ? record.getValue().toByteArray() : null))
                .toList();
    }

    /** Every node appends at the committed end, while the leader is killed, paused or stopped. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void acknowledgedAppendsAreKeptAndSeenAtOnceDespiteFaults(long seed) {
        Script script = new Script(seed, Map.of(), 3);
        ScriptedCluster cluster = script.cluster;
        script.append(script.open(1), 0, "first");
        Writers writers = new Writers(cluster);
        cluster.hosts.forEach(writers::start);
        for (int fault = 0; fault < 3 * Effort.scale(2); fault++) {
            cluster.run(200 + cluster.random.nextInt(200));
            SimHost leader = cluster.hosts.get(cluster.partition(AT).leader() - 1);
            if (fault % 3 == 0) {
                leader.pause();
            } else if (fault % 3 == 1) {
                leader.kill();
            } else {
                leader.stop();
                cluster.await("the node stops", 60_000, () -> !leader.isUp());
            }
            int before = writers.acknowledged.size();
            cluster.await("the others append", 15_000, () -> writers.acknowledged.size() > before + 3);
            if (leader.isPaused()) {
                leader.resume();
            } else {
                leader.start();
                cluster.await("the node starts", 10_000, () -> leader.broker() != null);
                writers.start(leader);
            }
            cluster.await(
                    "the ISR is complete",
                    60_000,
                    () -> cluster.partition(AT).isr().size() == 3);
        }
        writers.stopped = true;
        cluster.run(3_000);
        assertEquals(List.of(), writers.anomalies);
        Map<Long, LogRecord> stored = script.readAll(script.open(2));
        writers.acknowledged.forEach((offset, record) -> assertEquals(record, stored.get(offset)));
        stored.remove(0L);
        stored.forEach(
                (offset, record) -> assertTrue(record.toString().startsWith("at " + offset + " "), record::toString));
    }

    private static final class Writers {
        private final ScriptedCluster cluster;
        private final SimClient timers;
        private final TreeMap<Long, LogRecord> acknowledged = new TreeMap<>();
        private final List<String> anomalies = new ArrayList<>();
        private int attempts;
        private boolean stopped;

        Writers(ScriptedCluster cluster) {
            this.cluster = cluster;
            this.timers = cluster.client();
        }

        void start(SimHost host) {
            TopicSchemaLog log = requireNonNull(host.broker()).openSchemaLog();
            var _ = log.replaced().thenRun(() -> anomalies.add("node " + host.id() + " saw a truncation"));
            write(log);
        }

        private void write(TopicSchemaLog log) {
            if (stopped) {
                return;
            }
            long acknowledgedEnd = acknowledged.isEmpty() ? 0 : acknowledged.lastKey() + 1;
            var _ = log.committedEnd()
                    .thenCompose(end -> {
                        if (end < acknowledgedEnd) {
                            anomalies.add(
                                    "the end was " + end + " after " + acknowledgedEnd + " had been acknowledged");
                        }
                        LogRecord record = record("at " + end + " attempt " + attempts++);
                        return log.append(end, List.of(record)).thenAccept(result -> {
                            if (result instanceof AppendResult.Committed && acknowledged.put(end, record) != null) {
                                anomalies.add("offset " + end + " was acknowledged twice");
                            }
                        });
                    })
                    .whenComplete((_, _) -> timers.after(cluster.random.nextLong(20_000_000), () -> write(log)));
        }
    }

    private static LogRecord record(String key) {
        return LogRecord.of(key, "value");
    }

    private static List<LogRecord> records(String... keys) {
        return List.of(keys).stream().map(SchemaLogTest::record).toList();
    }

    /** A cluster, and calls that return once they have finished. */
    private static final class Script {
        private final ScriptedCluster cluster;

        Script(Map<String, String> settings) {
            this(settings, 3);
        }

        Script(Map<String, String> settings, int brokers) {
            this(1, settings, brokers);
        }

        Script(long seed, Map<String, String> settings, int brokers) {
            this(new ScriptedCluster(seed, settings, BugHooks.NONE, brokers, 1));
        }

        Script(ScriptedCluster cluster) {
            this.cluster = cluster;
        }

        TopicSchemaLog open(int node) {
            return requireNonNull(cluster.hosts.get(node - 1).broker()).openSchemaLog();
        }

        ClusterImage image() {
            return LatestMetadata.of(cluster.hosts).orElseThrow();
        }

        <T> T get(CompletableFuture<T> call) {
            cluster.await("the call ends", 20_000, call::isDone);
            return call.join();
        }

        String failure(CompletableFuture<?> call) {
            cluster.await("the call ends", 20_000, call::isDone);
            assertTrue(call.isCompletedExceptionally(), () -> "The call returned " + call.join());
            return String.valueOf(call.exceptionNow().getMessage());
        }

        private <T> T retry(Supplier<CompletableFuture<T>> call) {
            for (int attempt = 0; ; attempt++) {
                CompletableFuture<T> result = call.get();
                cluster.await("the call ends", 20_000, result::isDone);
                if (!result.isCompletedExceptionally() || attempt == 500) {
                    return result.join();
                }
                cluster.run(10);
            }
        }

        /** A retry conflicts with an earlier attempt whose response was lost. */
        void append(TopicSchemaLog log, long offset, String... keys) {
            append(log, offset, records(keys));
        }

        void append(TopicSchemaLog log, long offset, List<LogRecord> records) {
            retry(() -> log.append(offset, records));
            for (int attempt = 0; retry(log::committedEnd) != offset + records.size(); attempt++) {
                assertTrue(attempt < 1000, "The append does not commit");
                cluster.run(10);
            }
        }

        Map<Long, LogRecord> readAll(TopicSchemaLog log) {
            Map<Long, LogRecord> records = new TreeMap<>();
            long end = retry(log::committedEnd);
            for (long next = 0; next < end; ) {
                long offset = next;
                SchemaLog.Chunk chunk = retry(() -> log.read(offset));
                chunk.entries().forEach(entry -> records.put(entry.offset(), entry.record()));
                next = chunk.nextOffset();
            }
            return records;
        }

        /** Cuts a node that is only a broker off from all others. */
        void isolate(int node) {
            for (SimHost other : cluster.hosts) {
                if (other.id() != node) {
                    cluster.world.streams().cut(node, other.id());
                    cluster.world.streams().cut(other.id(), node);
                }
            }
        }

        private Response call(int broker, Request request, int version) {
            List<Response> responses = new ArrayList<>();
            cluster.client().call(broker, request, version, responses::add, _ -> {});
            cluster.await("a response to " + request, 20_000, () -> !responses.isEmpty());
            return responses.getFirst();
        }

        ErrorCode appendAsClient(String topic, long offset) {
            ByteBuffer batch = new BatchBuilder()
                    .baseOffset(offset)
                    .add(0, ByteBuffer.allocate(1), null)
                    .build();
            var request =
                    new AppendSchemasRequest(image().topic(topic).orElseThrow().id(), 1000, new ByteRecords(batch));
            var response = (AppendSchemasResponse)
                    call(cluster.partition(new SimPartition(topic, 0)).leader(), request, 0);
            return ErrorCode.forCode(response.errorCode());
        }

        void requestMetadata() {
            var topic = new MetadataRequest.MetadataRequestTopic(Uuids.ZERO, TOPIC);
            call(
                    1,
                    MetadataRequest.builder()
                            .topics(List.of(topic))
                            .allowAutoTopicCreation(true)
                            .build(),
                    12);
        }

        void createOn(List<Integer> brokers, Map<String, String> configs) {
            create(List.of(new CreateTopicsRequest.CreatableReplicaAssignment(0, brokers)), configs);
        }

        void create(List<CreateTopicsRequest.CreatableReplicaAssignment> assignments, Map<String, String> configs) {
            CreatableTopic topic = CreatableTopic.builder()
                    .name(TOPIC)
                    .numPartitions(-1)
                    .replicationFactor((short) -1)
                    .assignments(assignments)
                    .configs(new TreeMap<>(configs)
                            .entrySet().stream()
                                    .map(config -> new CreatableTopicConfig(config.getKey(), config.getValue()))
                                    .toList())
                    .build();
            call(1, CreateTopicsRequest.builder().topics(List.of(topic)).build(), 7);
            cluster.awaitInSync();
        }

        void delete() {
            call(
                    1,
                    DeleteTopicsRequest.builder()
                            .topicNames(List.of(TOPIC))
                            .timeoutMs(15_000)
                            .build(),
                    5);
        }

        void alter(String key, String value) {
            var config = new IncrementalAlterConfigsRequest.AlterableConfig(key, (byte) 0, value);
            var resource = new IncrementalAlterConfigsRequest.AlterConfigsResource((byte) 2, TOPIC, List.of(config));
            call(1, new IncrementalAlterConfigsRequest(List.of(resource), false), 1);
        }
    }
}
