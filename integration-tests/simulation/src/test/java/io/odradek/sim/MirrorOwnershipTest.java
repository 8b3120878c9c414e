package io.odradek.sim;

import static io.odradek.sim.MirroredPair.ORDERS;
import static io.odradek.sim.MirroredPair.addToTransaction;
import static io.odradek.sim.MirroredPair.assertContains;
import static io.odradek.sim.MirroredPair.beginTransaction;
import static io.odradek.sim.MirroredPair.committedRecords;
import static io.odradek.sim.MirroredPair.newProducer;
import static io.odradek.sim.MirroredPair.transact;
import static io.odradek.sim.MirroredPair.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only one of two clusters accepts writes to a topic, and clients that change between them lose nothing. */
@VirtualTime
final class MirrorOwnershipTest {
    private final MirroredPair pair = new MirroredPair(Map.of());
    private final MirrorSite source = pair.source;
    private final MirrorSite copy = pair.copy;

    private void awaitFence(boolean fenced) {
        source.await(() -> source.isFenced(ORDERS) == fenced ? "" : "the source's fence is not " + fenced);
        source.run(200);
    }

    private ProduceResponse.PartitionProduceResponse send(
            MirrorSite site, long producerId, int sequence, BatchBuilder batch) {
        return site.produce(
                ORDERS, 0, batch.producer(producerId, (short) 0, sequence), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    private static BatchBuilder record(String value) {
        return new BatchBuilder().add(1_750_000_000_000L, null, StandardCharsets.UTF_8.encode(value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CreateTime", "LogAppendTime"})
    void aMovedProducerIsDeduplicatedButNotTakenForAnotherWithItsId(String timestamps) {
        source.configure(ORDERS, "message.timestamp.type", timestamps);
        long moved = newProducer(source, null).producerId();
        assertEquals(0, send(source, moved, 0, record("first")).baseOffset());
        pair.start();
        pair.stop(options -> options);
        copy.run(3_000);
        assertEquals(0, send(copy, moved, 0, record("first")).baseOffset());
        assertEquals(
                ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(),
                send(copy, moved, 0, record("another's")).errorCode());
        assertEquals(1, send(copy, moved, 1, record("second")).baseOffset());
    }

    /** The restart leaves only a snapshot of the producers, which does not tell what a batch contained. */
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 3600000", "true, 3600000"})
    void aMovedProducersRetryIsRecognizedAfterARestart(boolean hasRange, long clockAheadMs) {
        pair.start();
        if (hasRange) {
            source.createMirror(copy, Map.of());
            source.run(500);
        }
        long moved = newProducer(source, null).producerId();
        Supplier<BatchBuilder> batch = () -> new BatchBuilder().add(1_750_000_000_000L + clockAheadMs, null, null);
        assertEquals(0, send(source, moved, 0, batch.get()).baseOffset());
        pair.stop(options -> options);
        copy.hosts.forEach(SimHost::stop);
        copy.await(() -> copy.hosts.stream().anyMatch(SimHost::isUp) ? "a node is up" : "");
        copy.hosts.forEach(SimHost::start);
        copy.awaitInSync();
        assertEquals(0, send(copy, moved, 0, batch.get()).baseOffset());
        if (!hasRange) {
            assertEquals(
                    ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.code(),
                    send(copy, moved, 0, record("another's")).errorCode());
        }
    }

    @Test
    void aMovedTransactionFailsAtOnceWhereThereHasNeverBeenOne() {
        InitProducerIdResponse moved = newProducer(source, "app");
        pair.start();
        pair.stop(options -> options);
        var batch = record("late")
                .producer(moved.producerId(), moved.producerEpoch(), 0)
                .transactional();
        var data = new ProduceRequest.PartitionProduceData(0, new ByteRecords(batch.build()));
        var request = new ProduceRequest(
                "app",
                (short) -1,
                1500,
                List.of(new ProduceRequest.TopicProduceData(ORDERS, Uuids.ZERO, List.of(data))));
        var response = copy.call(() -> copy.leader(ORDERS, 0), request, 11, ProduceResponse.class, _ -> "");
        assertEquals(
                ErrorCode.INVALID_PRODUCER_ID_MAPPING.code(),
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    @Test
    void aBrokerDropsTheProducerIdsThatItHadBeforeTheMirror() {
        long before = newProducer(source, null).producerId();
        source.createMirror(copy, Map.of());
        source.run(500);
        assertEquals(0, before);
        long[] tags = Stream.of(source, copy)
                .mapToLong(site -> newProducer(site, null).producerId() >>> 32)
                .toArray();
        assertNotEquals(0, tags[0]);
        assertNotEquals(0, tags[1]);
        assertNotEquals(tags[0], tags[1]);
    }

    @Test
    void aTransactionalIdFromBeforeTheMirrorNeedsANewProducerIdForAMovedTopic() {
        InitProducerIdResponse old = newProducer(source, "app");
        pair.start();
        pair.stop(options -> options);
        assertEquals(ErrorCode.POLICY_VIOLATION, addToTransaction(source, "app", old, ORDERS));
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, false);
        source.stop(".*", options -> options);
        source.awaitState(".*", MirrorState.STOPPED);
        assertEquals(ErrorCode.INVALID_PRODUCER_ID_MAPPING, addToTransaction(source, "app", old, ORDERS));
        transact(source, "app", ORDERS);
        assertEquals(1, committedRecords(source, ORDERS));
    }

    private long epochEnd(MirrorSite site, int leaderEpoch) {
        return epochEnd(site, () -> site.leader(ORDERS, 0), leaderEpoch).endOffset();
    }

    private OffsetForLeaderEpochResponse.EpochEndOffset epochEnd(MirrorSite site, IntSupplier broker, int leaderEpoch) {
        var partition = new OffsetForLeaderEpochRequest.OffsetForLeaderPartition(0, -1, leaderEpoch);
        var request = new OffsetForLeaderEpochRequest(
                -1, List.of(new OffsetForLeaderEpochRequest.OffsetForLeaderTopic(ORDERS, List.of(partition))));
        return site.call(broker, request, 4, OffsetForLeaderEpochResponse.class, _ -> "")
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static int leaderEpoch(MirrorSite site) {
        return site.image().topic(ORDERS).orElseThrow().partitions().getFirst().leaderEpoch();
    }

    @Test
    void everyEpochOfTheFormerOwnerEndsWhereTheClustersParted() {
        write(source);
        pair.start();
        SimHost elected = copy.leaderHost(ORDERS);
        elected.kill();
        write(source);
        copy.awaitCopy(source, ORDERS);
        elected.start();
        assertEquals(20, epochEnd(copy, 0));
        pair.faults.separate(true);
        write(source);
        pair.stop(options -> options.force(true));
        write(copy);
        write(copy);
        assertEquals(
                List.of(20L, 20L, 20L),
                Stream.of(0, 1, 40_000).map(epoch -> epochEnd(copy, epoch)).toList());
        assertEquals(40, epochEnd(copy, leaderEpoch(copy)));

        pair.faults.separate(false);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, true);
        source.stop(".*", options -> options);
        source.awaitState(".*", MirrorState.STOPPED);
        write(source);
        assertEquals(
                List.of(20L, 40L),
                Stream.of(0, leaderEpoch(copy))
                        .map(epoch -> epochEnd(source, epoch))
                        .toList());
        assertTrue(leaderEpoch(source) > leaderEpoch(copy) + 40_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, Integer.MAX_VALUE})
    void aFailoverLeavesOffsetsUnusedAndAFailbackCopiesTheGap(int unused) {
        long moved = newProducer(source, null).producerId();
        assertEquals(0, send(source, moved, 0, record("copied")).baseOffset());
        pair.start();
        pair.faults.separate(true);
        write(source);
        pair.stop(options -> options.force(true).skipOffsets(unused));
        assertEquals(0, send(copy, moved, 0, record("copied")).baseOffset());
        assertEquals(1L + unused, write(copy).baseOffset());
        assertEquals(1, epochEnd(copy, 0));
        assertContains(
                "begin %d offsets after".formatted(unused),
                copy.describe(ORDERS).notes());

        pair.faults.separate(false);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, true);
        source.awaitCopy(copy, ORDERS);
        source.stop(".*", options -> options);
        source.awaitState(".*", MirrorState.STOPPED);
        assertEquals(11, committedRecords(source, ORDERS));
        assertEquals(11L + unused, write(source).baseOffset());
    }

    /** Compaction has removed the new owner's records at the offsets that the former owner gives up. */
    @Test
    void aFollowerThatMissesAFailbackDropsItsRecordsWhereTheOwnerHasAGap() {
        write(source);
        pair.start();
        pair.faults.separate(true);
        write(source);
        pair.stop(options -> options.force(true));
        Map.of("cleanup.policy", "compact", "segment.ms", "500", "min.cleanable.dirty.ratio", "0.01")
                .forEach((key, value) -> copy.configure(ORDERS, key, value));
        copy.await(() -> {
            var _ = write(copy);
            copy.run(1_000);
            return copy.read(ORDERS, 0).getFirst().baseOffset() >= 20 ? "" : "the topic is not compacted";
        });
        SimHost follower = source.hosts.stream()
                .filter(host -> host.id() != source.leader(ORDERS, 0))
                .findFirst()
                .orElseThrow();
        follower.kill();
        pair.faults.separate(false);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, true);
        source.awaitCopy(copy, ORDERS);
        follower.start();
        source.awaitInSync();
        List<Long> ends = new ArrayList<>();
        ReplicaInspector.each(source.hosts, (_, replica) -> {
            if (replica.topic().equals(ORDERS)) {
                ends.add(replica.log().endOffsetForEpoch(0).endOffset());
            }
        });
        assertEquals(List.of(10L, 10L, 10L), ends);
    }

    @ParameterizedTest
    @CsvSource({"false, 10, Only a failover", "true, -1, must not be negative"})
    void onlyAFailoverSkipsOffsetsAndOnlyForwards(boolean force, int unused, String refusal) {
        pair.start();
        var request = AlterMirrorsRequest.builder()
                .mirror(MirrorSite.MIRROR)
                .action(MirrorAction.STOP.name())
                .topics(".*")
                .force(force)
                .skipOffsets(unused);
        assertContains(
                refusal,
                copy.call(request.build(), 1, AlterMirrorsResponse.class, _ -> "")
                        .errorMessage());
    }

    /** The standby's leader epochs are below the owner's, so its consumer cannot tell that the leader is outdated. */
    @Test
    void aDeposedLeaderDoesNotSendAConsumerOfTheStandbyBack() {
        write(source);
        pair.start();
        pair.stop(options -> options);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, false);
        source.awaitCopy(copy, ORDERS);
        copy.awaitInSync();
        SimHost deposed = copy.leaderHost(ORDERS);
        pair.faults.isolate(copy, deposed);
        copy.await(() -> copy.leader(ORDERS, 0) == deposed.id() ? "the leader is not replaced" : "");
        write(copy);
        int ofStandby = leaderEpoch(source);
        assertEquals(20, epochEnd(copy, ofStandby));
        var stale = epochEnd(copy, deposed::id, ofStandby);
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), stale.errorCode(), stale::toString);
    }

    @Test
    void aTopicMovesMoreOftenThanItsMovesAreRemembered() {
        source.createMirror(copy, Map.of());
        List<Integer> epochs = new ArrayList<>();
        for (int move = 0; move < 10; move++) {
            MirrorSite from = move % 2 == 0 ? source : copy;
            MirrorSite to = move % 2 == 0 ? copy : source;
            assertEquals(10L * move, write(from).baseOffset());
            epochs.add(leaderEpoch(from));
            to.alter(MirrorAction.START, ORDERS, false);
            to.awaitCopy(from, ORDERS);
            to.stop(".*", options -> options);
            to.awaitState(".*", MirrorState.STOPPED);
        }
        assertEquals(
                List.of(30L, 30L, 30L, 40L, 50L, 60L, 70L, 80L, 90L, 100L),
                epochs.stream().map(epoch -> epochEnd(source, epoch)).toList());
    }

    @Test
    void someTopicsAreMirroredBackWhileTheSchemasStillComeFromTheFormerOwner() {
        source.createTopic("audit", 1, Map.of());
        source.createTopic(SchemasTopic.NAME, 1, Map.of("cleanup.policy", "compact"));
        pair.start();
        copy.stop(ORDERS, options -> options);
        copy.awaitState(ORDERS, MirrorState.STOPPED);
        source.createMirror(copy, Map.of());
        assertEquals("", source.attempt(MirrorAction.START, ORDERS, false));
        write(copy);
        source.awaitCopy(copy, ORDERS);
        source.stop(".*", options -> options);
        source.awaitState(".*", MirrorState.STOPPED);
    }

    @Test
    void aSwitchFencesTheSourceUntilItReclaimsTheTopic() {
        write(source);
        pair.start();
        pair.stop(options -> options);
        assertEquals(List.of("The source is fenced."), copy.describe(ORDERS).notes());
        assertContains(
                "has moved it to cluster " + copy.image().clusterId(),
                write(source).errorMessage());
        assertEquals(10, write(copy).baseOffset());
        source.alter(MirrorAction.RECLAIM, ORDERS, false);
        awaitFence(false);
        assertEquals(10, write(source).baseOffset());
        pair.awaitProblem("10 offsets of 'orders'");
        assertFalse(source.isFenced(ORDERS));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 35, 50})
    void aFailoverDoesNotWaitForRequestsToASilentSource(int seconds) {
        write(source);
        pair.start();
        pair.faults.separate(true);
        copy.run(seconds * 1_000L);
        copy.stop(".*", options -> options.force(true));
        copy.run(2_000);
        assertEquals(MirrorState.STOPPED.name(), copy.describe(ORDERS).state());
    }

    @Test
    void aConsumerThatHasReadTheStandbyKeepsItsPositionAtTheOwner() {
        write(source);
        pair.start();
        pair.stop(options -> options);
        SimHost first = copy.leaderHost(ORDERS);
        first.kill();
        write(copy);
        first.start();
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, false);
        source.awaitCopy(copy, ORDERS);
        int stamped = leaderEpoch(source);
        assertTrue(stamped + 5 < leaderEpoch(copy));
        assertEquals(
                List.of(20L, 20L),
                Stream.of(stamped, stamped + 5)
                        .map(epoch -> epochEnd(copy, epoch))
                        .toList());
    }

    @Test
    void anUnknownTopicIdHasANameWhereClientsMayHaveMovedFrom() {
        var topic = new MetadataRequest.MetadataRequestTopic(
                source.image().topic(ORDERS).orElseThrow().id(), null);
        var request = MetadataRequest.builder().topics(List.of(topic)).build();
        pair.start();
        pair.stop(options -> options);
        var unknown =
                copy.call(request, 13, MetadataResponse.class, _ -> "").topics().getFirst();
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID.code(), unknown.errorCode());
        assertEquals("", unknown.name());
    }

    @Test
    void aReturningPrimaryIsFencedAtTheFirstContact() {
        pair.start();
        pair.faults.separate(true);
        pair.stop(options -> options.force(true));
        copy.run(30_000);
        assertEquals(0, write(source).baseOffset());
        pair.faults.separate(false);
        awaitFence(true);
        assertEquals(ErrorCode.POLICY_VIOLATION.code(), write(source).errorCode());
    }

    @Test
    void aDrillLeavesTheSourceWritableAndReportsItsWrites() {
        pair.start();
        pair.stop(options -> options.force(true).fence("NONE"));
        copy.run(3_000);
        assertEquals(List.of(), copy.describe().problems());
        assertEquals(0, write(source).baseOffset());
        pair.awaitProblem("10 offsets of 'orders'");
    }

    @Test
    void stoppingAFailedCopyLeavesTheSourceAlone() {
        write(source);
        pair.start();
        copy.alter(MirrorAction.PAUSE, ".*", false);
        write(source);
        var _ = source.deleteRecords(ORDERS, 0, 20);
        copy.alter(MirrorAction.RESUME, ".*", false);
        copy.awaitState(ORDERS, MirrorState.FAILED);
        pair.stop(options -> options.force(true));
        copy.run(3_000);
        assertEquals(20, write(source).baseOffset());
    }

    @Test
    void mirroringATopicAgainGivesItBackToTheSource() {
        pair.start();
        pair.stop(options -> options);
        var _ = copy.deleteTopic(ORDERS);
        copy.alter(MirrorAction.START, ORDERS, false);
        awaitFence(false);
        assertEquals(0, write(source).baseOffset());
    }

    @Test
    void cancellingASwitchLiftsItsFence() {
        pair.start();
        // The fence is in place, but the last record cannot arrive.
        copy.configureMirror(MirrorAction.ALTER, Map.of("throttle.bytes.per.second", "1"));
        write(source);
        copy.awaitCopy(source, ORDERS);
        write(source);
        copy.stop(".*", options -> options.moveClients(true));
        awaitFence(true);
        copy.alter(MirrorAction.RESUME, ".*", false);
        awaitFence(false);
        assertEquals(20, write(source).baseOffset());
    }

    private short metadataError(int version) {
        var request = MetadataRequest.builder()
                .topics(List.of(new MetadataRequest.MetadataRequestTopic(Uuids.ZERO, ORDERS)))
                .build();
        MetadataResponse response = source.call(request, version, MetadataResponse.class, _ -> "");
        assertEquals(1, response.topics().getFirst().partitions().size());
        return response.errorCode();
    }

    private short allTopicsError() {
        return source.call(MetadataRequest.builder().topics(null).build(), 13, MetadataResponse.class, _ -> "")
                .errorCode();
    }

    @Test
    void consumersThatAreCaughtUpAreMadeToRequestMetadata() {
        int epoch = leaderEpoch(source);
        UUID id = source.image().topic(ORDERS).orElseThrow().id();
        pair.start();
        pair.stop(options -> options.moveClients(true));
        var partition =
                FetchRequest.FetchPartition.builder().currentLeaderEpoch(epoch).build();
        var fetch = FetchRequest.builder()
                .topics(List.of(new FetchRequest.FetchTopic("", id, List.of(partition))))
                .build();
        var fetched = source.call(() -> source.leader(ORDERS, 0), fetch, 17, FetchResponse.class, _ -> "")
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH.code(), fetched.errorCode());
        assertEquals(-1, fetched.currentLeader().leaderId());

        var topic = new ShareFetchRequest.FetchTopic(
                id, List.of(ShareFetchRequest.FetchPartition.builder().build()));
        var share = ShareFetchRequest.builder()
                .groupId("queue")
                .memberId("member")
                .maxRecords(1)
                .batchSize(1)
                .topics(List.of(topic))
                .build();
        var acquired = source.call(() -> source.leader(ORDERS, 0), share, 1, ShareFetchResponse.class, _ -> "")
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
        assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER.code(), acquired.errorCode());
        assertEquals(-1, acquired.currentLeader().leaderId());

        assertEquals(ErrorCode.REBOOTSTRAP_REQUIRED.code(), allTopicsError());
        source.createTopic("stays", 1, Map.of());
        source.run(500);
        assertEquals(0, allTopicsError());
    }

    @Test
    void aReversedMirrorGetsThePatternWithoutTheNewOwnersOwnTopics() {
        copy.createTopic("own", 1, Map.of());
        pair.start();
        pair.stop(options -> options);
        assertEquals(List.of(".*"), copy.describe().endedPatterns());
        source.createMirror(copy, Map.of());
        var start = AlterMirrorsRequest.builder()
                .mirror(MirrorSite.MIRROR)
                .action(MirrorAction.START.name())
                .only(List.of(ORDERS));
        var _ = source.call(
                start.build(), 1, AlterMirrorsResponse.class, response -> MirrorSite.unless(response.errorCode()));
        copy.createTopic("later", 1, Map.of());
        source.run(5_000);
        assertEquals(
                List.of("later", ORDERS),
                source.describe().topics().stream()
                        .map(DescribeMirrorsResponse.DescribedTopic::name)
                        .toList());
    }

    @Test
    void runningClientsAreRedirectedForAWhileAndTheirTransactionsAborted() {
        copy.configureMirror(MirrorAction.ALTER, Map.of("clients.redirect.ms", "20000"));
        var _ = beginTransaction(source, "app", ORDERS);
        copy.alter(MirrorAction.START, ".*", false);
        pair.stop(options -> options.moveClients(true));
        assertEquals(0, committedRecords(copy, ORDERS));
        assertEquals(ErrorCode.REBOOTSTRAP_REQUIRED.code(), metadataError(13));
        assertEquals(0, metadataError(12));
        assertEquals(
                ErrorCode.NOT_LEADER_OR_FOLLOWER.code(),
                source.produce(ORDERS, 0, source.batch(1, null, "late"), ErrorCode.values())
                        .errorCode());
        source.run(20_000);
        assertEquals(0, metadataError(13));
        assertEquals(ErrorCode.POLICY_VIOLATION.code(), write(source).errorCode());
    }

    /** The bytes of the topic's log on that node, and the high watermark in its checkpoint file. */
    private record Stored(long bytes, long watermark) {
        static Stored on(SimHost host) {
            long bytes = 0;
            long watermark = 0;
            for (Path file : host.disk().files()) {
                if (file.toString().matches("/data/[^/]+/orders-0/[0-9]+[.]log")) {
                    bytes += host.disk().peek(file).remaining();
                } else if (file.endsWith(CheckpointFile.HIGH_WATERMARKS)) {
                    Matcher line = Pattern.compile("orders 0 ([0-9]+)")
                            .matcher(StandardCharsets.UTF_8.decode(host.disk().peek(file)));
                    watermark += line.find() ? Long.parseLong(line.group(1)) : 0;
                }
            }
            return new Stored(bytes, watermark);
        }
    }

    /** A crash in between would leave a replica that seems to have lost committed records, and so must not lead. */
    @Test
    void everyReplicaLowersItsCheckpointBeforeAFailbackCutsItsLog() {
        write(source);
        pair.start();
        pair.faults.separate(true);
        write(source);
        pair.stop(options -> options.force(true));
        pair.faults.separate(false);
        source.createMirror(copy, Map.of());
        source.await(() ->
                source.hosts.stream().allMatch(host -> Stored.on(host).watermark() == 20) ? "" : "no checkpoint yet");
        long before = Stored.on(source.hosts.getFirst()).bytes();

        source.alter(MirrorAction.START, ORDERS, true);
        List<SimHost> uncut = new ArrayList<>(source.hosts);
        for (int ms = 0; ms < 10_000 && !uncut.isEmpty(); ms++) {
            for (SimHost host : List.copyOf(uncut)) {
                Stored now = Stored.on(host);
                if (now.bytes() < before) {
                    assertEquals(10, now.watermark(), "node " + host.id());
                    uncut.remove(host);
                }
            }
            source.run(1);
        }
        assertEquals(List.of(), uncut);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFailbackThatCannotRewindQuarantinesAndCopiesAgain(int replicas) {
        var _ = source.deleteTopic(ORDERS);
        source.createTopic(ORDERS, 1, replicas, Map.of("min.insync.replicas", "1", "flush.ms", "77"));
        copy.configureMirror(MirrorAction.ALTER, Map.of("replication.factor", "3"));
        Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01")
                .forEach((key, value) -> source.configure(ORDERS, key, value));
        var _ = source.produce(ORDERS, 0, source.batch(1, "key", "shared"));
        pair.start();
        pair.faults.separate(true);
        pair.stop(options -> options.force(true));
        var _ = copy.produce(ORDERS, 0, copy.batch(1, "new", "B"));
        source.await(() -> {
            source.run(300);
            write(source);
            return source.read(ORDERS, 0).getFirst().baseOffset() > 0 ? "" : "the shared record is not compacted away";
        });
        pair.faults.separate(false);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ORDERS, true);
        source.await(() ->
                source.describe(ORDERS).notes().toString().contains("replaced") ? "" : "the topic is not replaced");
        source.awaitCopy(copy, ORDERS);
        assertEquals(
                copy.read(ORDERS, 0).stream().map(MirrorSite.Batch::identity).toList(),
                source.read(ORDERS, 0).stream().map(MirrorSite.Batch::identity).toList());
        assertTrue(source.hosts.stream()
                .flatMap(host -> host.disk().files().stream())
                .anyMatch(file -> file.toString().matches(".*/[.]quarantine/[0-9]+/orders-0/.*[.]log")));
        assertEquals(1, epochEnd(source, 0));
        assertEquals(
                replicas,
                source.image()
                        .topic(ORDERS)
                        .orElseThrow()
                        .partitions()
                        .getFirst()
                        .replicas()
                        .size());
        assertEquals(
                "77", source.image().configsOf(ConfigResource.topic(ORDERS)).get("flush.ms"));
    }
}
