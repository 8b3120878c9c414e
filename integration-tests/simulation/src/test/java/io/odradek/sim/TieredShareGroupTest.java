package io.odradek.sim;

import static io.odradek.sim.ScriptedPartition.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.DeliveryHeader;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.sim.ShareScript.Member;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Share groups whose records are only in the bucket. */
@VirtualTime
final class TieredShareGroupTest {
    private static final byte REJECT = 3;

    private final TieredScript script =
            new TieredScript(Map.of("group.share.standby.min.records", "1", "auto.leader.rebalance.enable", "false"));
    private final ScriptedPartition jobs = script.createTopic(ShareScript.TOPIC, Map.of());
    private final ShareScript share = new ShareScript(script.cluster);

    private static List<String> offsets(long from, long to) {
        return LongStream.range(from, to).mapToObj(offset -> "0@" + offset).toList();
    }

    private void produceDueAt(long dueMs) {
        var header = new LogRecord.Header(DeliveryHeader.NAME, bytes(Long.toString(dueMs)));
        jobs.produce(new BatchBuilder().add(script.nowMs(), null, bytes("later"), List.of(header)));
    }

    @Test
    void aGroupStartsAtTheEarliestRemoteRecordAndCopiesRejectedOnesToItsDeadLetterTopic() {
        ScriptedPartition dead = script.createTopic(
                "dlq.jobs", Map.of("remote.storage.enable", "false", "errors.deadletterqueue.group.enable", "true"));
        share.configureGroup("share.auto.offset.reset", "earliest");
        share.configureGroup("errors.deadletterqueue.topic.name", "dlq.jobs");
        share.configureGroup("errors.deadletterqueue.copy.record.enable", "true");
        jobs.fill(60);
        jobs.awaitOffloaded();
        Member member = share.join();
        assertEquals(offsets(0, 60), member.drain());

        // The cache keeps nothing that no reader holds, so the record must be downloaded again.
        var cache = Objects.requireNonNull(script.broker(1).tier()).cache();
        cache.configure(1, Long.MAX_VALUE);
        assertEquals(ErrorCode.NONE, member.acknowledge(17, 17, REJECT));
        assertEquals(ErrorCode.NONE, member.acknowledge(40, 40, ShareScript.RELEASE));
        assertEquals(offsets(40, 41), member.drain());
        assertEquals(List.of(ScriptedPartition.valueAt(17)), dead.values(false));
    }

    @Test
    void acquisitionLocksSurviveTheLogSwapOfARecall() {
        jobs.fill(30);
        jobs.awaitOffloaded();
        Member holder = share.idleMember();
        Member other = share.join();

        // Switching off and removing the head each end the leader epoch, so the outages keep the swap apart from both.
        script.store.outage(1, Fault.STALL);
        script.store.outage(3, Fault.STALL);
        jobs.configure(Map.of("remote.storage.enable", "false"));
        script.run(200);
        jobs.fill(1);
        assertEquals(offsets(30, 31), holder.drain());
        assertTrue(jobs.localStart(1) > 0);
        int epoch = jobs.replica(1).replica().leaderEpoch();
        script.store.heal();
        script.store.outage(3, Fault.STALL);
        script.run(10_000);
        assertEquals(0, jobs.localStart(1));
        assertEquals(epoch, jobs.replica(1).replica().leaderEpoch());

        jobs.fill(5);
        assertEquals(offsets(31, 36), other.drain());
        assertEquals(ErrorCode.NONE, holder.acknowledge(30, 30, ShareScript.ACCEPT));
    }

    @Test
    void aStandbyThatCannotScanARemoteBacklogSkipsNothingAfterAFailover() {
        share.configureGroup("share.auto.offset.reset", "earliest");
        long dueMs = script.nowMs() + 40_000;
        produceDueAt(dueMs);
        jobs.fill(20);
        jobs.awaitOffloaded();
        assertFailoverDeliversTheRest(memberOnBroker2(), dueMs);
    }

    @Test
    void aStandbyDeliversRecordsThatLeftItsDiskAfterItHadScannedThem() {
        share.configureGroup("share.auto.offset.reset", "earliest");
        jobs.configure(TieredRestartTest.KEEP_LOCAL);
        long dueMs = script.nowMs() + 40_000;
        produceDueAt(dueMs);
        jobs.fill(20);
        Member member = memberOnBroker2();
        jobs.configure(Map.of("local.retention.ms", ""));
        jobs.awaitOffloaded();
        assertFailoverDeliversTheRest(member, dueMs);
    }

    /** A member that has accepted offsets 1 to 5 and released the others. The followers have had time to set up their standbys. */
    private Member memberOnBroker2() {
        jobs.moveLeaderTo(2);
        Member member = share.join();
        member.moveTo(2);
        assertEquals(offsets(1, 21), member.drain());
        assertEquals(ErrorCode.NONE, member.acknowledge(1, 5, ShareScript.ACCEPT));
        assertEquals(ErrorCode.NONE, member.acknowledge(6, 20, ShareScript.RELEASE));
        script.run(3_000);
        return member;
    }

    private void assertFailoverDeliversTheRest(Member member, long dueMs) {
        script.kill(2);
        member.moveTo(jobs.leader());
        assertEquals(offsets(6, 21), member.drain());
        assertEquals(ErrorCode.NONE, member.acknowledge(6, 20, ShareScript.ACCEPT));
        member.heartbeat();
        script.run(dueMs - script.nowMs());
        assertEquals(offsets(0, 1), member.drain());
    }

    @Test
    void aGroupStartsByDurationWithinTheRemoteLog() {
        jobs.fill(25);
        script.run(120_000);
        jobs.fill(15);
        jobs.awaitOffloaded();
        share.configureGroup("share.auto.offset.reset", "by_duration:PT1M");
        assertEquals(offsets(25, 40), share.join().drain());
    }

    @Test
    void aDelayedRecordInTheBucketDoesNotHoldUpLocalOnesDuringAnOutage() {
        Member member = share.idleMember();
        long dueMs = script.nowMs() + 10_000;
        produceDueAt(dueMs);
        jobs.awaitOffloaded();
        assertEquals(List.of(), member.poll(10));
        jobs.configure(Map.of("local.retention.ms", "3600000"));
        Objects.requireNonNull(script.broker(1).tier()).cache().configure(1, Long.MAX_VALUE);
        script.store.faults().timeout(8_000).outage(Fault.STALL);
        script.run(dueMs - script.nowMs());
        jobs.fill(3);
        assertEquals(offsets(1, 4), member.poll(10));
        script.store.heal();
        script.run(10_000);
        assertEquals(offsets(0, 1), member.drain());
        assertTrue(jobs.localStart(1) > 0);
    }
}
