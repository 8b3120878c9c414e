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

import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.partition.CheckpointFile;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import io.odradek.wire.message.ProduceResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        var partition = new OffsetForLeaderEpochRequest.OffsetForLeaderPartition(0, -1, leaderEpoch);
        var request = new OffsetForLeaderEpochRequest(
                -1, List.of(new OffsetForLeaderEpochRequest.OffsetForLeaderTopic(ORDERS, List.of(partition))));
        return site.call(() -> site.leader(ORDERS, 0), request, 4, OffsetForLeaderEpochResponse.class, _ -> "")
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .endOffset();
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

    @Test
    void aFailbackThatCannotRewindQuarantinesAndCopiesAgain() {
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
    }
}
