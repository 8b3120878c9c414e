package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterClientQuotasResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareAcknowledgeResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchResponse;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mirrors together with undelete, quotas and share groups. */
@VirtualTime
final class MirrorWithOtherFeaturesTest {
    private static final String TOPIC = "orders";
    private static final Map<String, String> SETTINGS =
            Map.of("deleted.topic.retention.ms", "600000", "share.coordinator.state.topic.num.partitions", "1");

    private final SplittableRandom random = new SplittableRandom(1);
    private final FaultFreeWorld world = new FaultFreeWorld(random, _ -> {}, BugHooks.NONE);
    private final MirrorSite source = new MirrorSite(world, random.split(), 0, SETTINGS);
    private final MirrorSite copy = new MirrorSite(world, random.split(), 1, SETTINGS);

    @BeforeEach
    void startMirror() {
        source.awaitInSync();
        copy.awaitInSync();
        source.createTopic(TOPIC, 1, Map.of());
        write(source, 10);
        copy.createMirror(source, Map.of("client.id", "mirror"));
        copy.alter(MirrorAction.START, ".*", false);
        copy.awaitCopy(source, TOPIC);
    }

    private static long write(MirrorSite site, int records) {
        return site.produce(TOPIC, 0, site.batch(records, null, "x".repeat(100)))
                .baseOffset();
    }

    private void failOver() {
        copy.stop(".*", options -> options.force(true).fence("NONE"));
        copy.awaitState(".*", MirrorState.STOPPED);
    }

    private static UUID id(MirrorSite site) {
        return site.image().topic(TOPIC).orElseThrow().id();
    }

    private static void restore(MirrorSite site, UUID id) {
        var from = new CreateTopicsRequest.CreatableTopicConfig(
                UndeleteProtocol.RESTORE_FROM, new DeletedTopicAddress(TOPIC, id).toString());
        var request = new CreateTopicsRequest(
                List.of(new CreateTopicsRequest.CreatableTopic(TOPIC, -1, (short) -1, List.of(), List.of(from))),
                2_000,
                false);
        var _ = site.call(
                request,
                7,
                CreateTopicsResponse.class,
                response -> MirrorSite.unless(response.topics().getFirst().errorCode()));
    }

    @Test
    void theCopyContinuesWhenItsDeletedSourceIsRestored() {
        UUID id = id(source);
        var _ = source.deleteTopic(TOPIC);
        copy.awaitState(TOPIC, MirrorState.FAILED);
        restore(source, id);
        write(source, 5);
        copy.awaitCopy(source, TOPIC);
        assertEquals(15, copy.offset(TOPIC, 0, -1));
        copy.awaitState(TOPIC, MirrorState.MIRRORING);
    }

    @Test
    void aDeletedCopyIsRestoredAsAnOrdinaryTopic() {
        failOver();
        UUID id = id(copy);
        var _ = copy.deleteTopic(TOPIC);
        restore(copy, id);
        assertEquals(10, write(copy, 1));
        assertNull(copy.image().mirrors().topic(id));
    }

    @Test
    void theSourcesQuotaSlowsTheCopyWithoutFailingIt() {
        var quota = new AlterClientQuotasRequest.EntryData(
                List.of(new AlterClientQuotasRequest.EntityData("client-id", "mirror")),
                List.of(new AlterClientQuotasRequest.OpData("consumer_byte_rate", 2_000, false)));
        var _ = source.call(
                new AlterClientQuotasRequest(List.of(quota), false),
                1,
                AlterClientQuotasResponse.class,
                response -> MirrorSite.unless(response.entries().getFirst().errorCode()));
        for (int i = 0; i < 8; i++) {
            write(source, 100);
            source.run(200);
        }
        assertTrue(copy.offset(TOPIC, 0, -1) < 810);
        copy.awaitState(TOPIC, MirrorState.MIRRORING);
        copy.awaitCopy(source, TOPIC);
    }

    @Test
    void aShareGroupReadsACopyThroughLeaderChangesBeforeAndAfterItsMirrorIsDeleted() {
        var group = new ShareReader(copy);
        write(source, 5);
        assertEquals(offsets(10, 15), group.readUpTo(15));
        copy.leaderHost(TOPIC).kill();
        failOver();
        write(copy, 2);
        assertEquals(offsets(15, 17), group.readUpTo(17));

        copy.hosts.forEach(SimHost::start);
        copy.awaitInSync();
        copy.alter(MirrorAction.DELETE, "", false);
        copy.leaderHost(TOPIC).kill();
        write(copy, 2);
        assertEquals(offsets(17, 19), group.readUpTo(19));
    }

    @Test
    void aShareGroupReadsWhatReplacesTheRecordsThatAFailbackDiscards() {
        var group = new ShareReader(source);
        failOver();
        write(source, 5);
        assertEquals(offsets(10, 15), group.readUpTo(15));
        write(copy, 9);
        source.createMirror(copy, Map.of());
        source.alter(MirrorAction.START, ".*", true);
        source.await(() -> source.offset(TOPIC, 0, -1) == 19 ? "" : "the failback is behind");
        assertEquals(offsets(10, 19), group.readUpTo(19));
    }

    private static List<Long> offsets(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    /** The member of a new share group, which starts at the topic's end and accepts everything. */
    private static final class ShareReader {
        private final MirrorSite site;

        ShareReader(MirrorSite site) {
            this.site = site;
            var join = new ShareGroupHeartbeatRequest("queue", "member", 0, null, List.of(TOPIC));
            var _ = site.call(
                    () -> site.coordinator("queue"),
                    join,
                    1,
                    ShareGroupHeartbeatResponse.class,
                    response -> response.assignment() == null
                                    || response.assignment().topicPartitions().isEmpty()
                            ? response.toString()
                            : "");
            assertEquals(List.of(), poll());
        }

        List<Long> readUpTo(long end) {
            List<Long> acquired = new ArrayList<>();
            site.await(() -> {
                acquired.addAll(poll());
                return acquired.contains(end - 1) ? "" : "the share group has only " + acquired;
            });
            return acquired;
        }

        /** Opens a session, and closes it with its acknowledgements. */
        private List<Long> poll() {
            var request = ShareFetchRequest.builder()
                    .groupId("queue")
                    .memberId("member")
                    .maxWaitMs(200)
                    .minBytes(1)
                    .maxBytes(1 << 20)
                    .maxRecords(100)
                    .batchSize(100)
                    .topics(List.of(new ShareFetchRequest.FetchTopic(
                            id(site), List.of(new ShareFetchRequest.FetchPartition(0, 0, List.of())))))
                    .build();
            List<Long> acquired = site
                    .call(
                            () -> site.leader(TOPIC, 0),
                            request,
                            1,
                            ShareFetchResponse.class,
                            response -> response.errorCode() == 0
                                            && partitions(response).allMatch(data -> data.errorCode() == 0)
                                    ? ""
                                    : response.toString())
                    .responses()
                    .stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .flatMap(data -> data.acquiredRecords().stream())
                    .flatMap(range -> offsets(range.firstOffset(), range.lastOffset() + 1).stream())
                    .toList();
            var accepted = acquired.stream()
                    .map(offset -> new ShareAcknowledgeRequest.AcknowledgementBatch(offset, offset, List.of((byte) 1)))
                    .toList();
            var close = ShareAcknowledgeRequest.builder()
                    .groupId("queue")
                    .memberId("member")
                    .shareSessionEpoch(-1)
                    .topics(List.of(new ShareAcknowledgeRequest.AcknowledgeTopic(
                            id(site), List.of(new ShareAcknowledgeRequest.AcknowledgePartition(0, accepted)))))
                    .build();
            var _ = site.call(
                    () -> site.leader(TOPIC, 0),
                    close,
                    1,
                    ShareAcknowledgeResponse.class,
                    response -> MirrorSite.unless(response.errorCode()));
            return acquired;
        }

        private static Stream<ShareFetchResponse.PartitionData> partitions(ShareFetchResponse response) {
            return response.responses().stream().flatMap(topic -> topic.partitions().stream());
        }
    }
}
