package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.ShareScript.Member;
import io.odradek.sim.ShareScript.Transaction;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Group and topic configs apply to a running share group, including the records that the leader has read ahead. */
@VirtualTime
final class ShareLiveConfigTest {
    private static final String ISOLATION = "share.isolation.level";

    private final ShareScript script = new ShareScript();
    private final Member member = script.idleMember();

    @Test
    void readCommittedHidesAbortedRecordsThatWereAvailableAcquiredOrDelayed() {
        script.transaction(3, 0).end(false);
        Transaction aborted = script.transaction(1, 3_000);
        script.transaction(1, 3_000).end(true);
        aborted.end(false);
        script.produce(0, 1);
        assertEquals(List.of("0@0", "0@1"), member.poll(2));
        assertEquals(ErrorCode.NONE, member.acknowledge(0, 0, ShareScript.RELEASE));

        script.configureGroup(ISOLATION, "read_committed");
        assertEquals(ErrorCode.NONE, member.acknowledge(1, 1, ShareScript.RELEASE));
        script.cluster.run(3_000);
        assertEquals(List.of("0@5", "0@8"), member.drain());
    }

    /** Apache Kafka counts them, and returns the second record with the next fetch. */
    @Test
    void abortedRecordsDoNotCountTowardsMaxRecords() {
        script.configureGroup(ISOLATION, "read_committed");
        script.produce(0, 1);
        script.transaction(1, 0).end(false);
        script.produce(0, 1);
        script.produce(0, 1);
        assertEquals(List.of("0@0", "0@3"), member.poll(2));
        assertEquals(List.of("0@4"), member.drain());
    }

    @Test
    void readCommittedWaitsForAnOpenTransactionThatWasReadAhead() {
        script.produce(0, 1);
        Transaction open = script.transaction(1, 0);
        script.produce(0, 1);
        script.configureGroup(ISOLATION, "read_committed");
        assertEquals(List.of("0@0"), member.drain());
        open.end(true);
        assertEquals(List.of("0@1", "0@2"), member.drain());
    }

    @Test
    void readUncommittedEndsTheWaitForAnOpenTransaction() {
        script.configureGroup(ISOLATION, "read_committed");
        script.produce(0, 1);
        assertEquals(List.of("0@0"), member.drain());
        var _ = script.transaction(1, 0);
        assertEquals(List.of(), member.poll(1));
        script.configureGroup(ISOLATION, "read_uncommitted");
        assertEquals(List.of("0@1"), member.poll(1));
    }

    @Test
    void aHigherLockLimitWakesAWaitingMember() {
        script.configureGroup("share.partition.max.record.locks", 100);
        script.produce(0, 200);
        assertEquals(100, member.drain().size());
        script.configureGroup("share.partition.max.record.locks", 150);
        assertEquals(50, member.poll(500).size());
    }

    @Test
    void aDeliveryDelayAppliesToRecordsThatWereReadAhead() {
        script.configureTopic("message.timestamp.type", "LogAppendTime");
        script.produce(0, 1);
        script.configureTopic("delivery.delay.ms", 60_000);
        assertEquals(List.of(), member.poll(1));
        script.configureTopic("delivery.delay.ms", 0);
        assertEquals(List.of("0@0"), member.poll(1));
    }

    @Test
    void otherConfigsApplyFromTheNextRequest() {
        script.produce(0, 1);
        script.configureGroup("share.heartbeat.interval.ms", 7_000);
        script.configureGroup("share.record.lock.duration.ms", 15_000);
        script.configureGroup("share.renew.acknowledge.enable", false);
        script.configureGroup("share.delivery.count.limit", 2);
        assertEquals(7_000, member.heartbeat().heartbeatIntervalMs());
        assertEquals(List.of("0@0"), member.poll(1));
        assertEquals(ErrorCode.INVALID_RECORD_STATE, member.acknowledge(0, 0, ShareScript.RENEW));
        script.cluster.run(15_000);
        assertEquals(List.of("0@0"), member.poll(1));
        assertEquals(ErrorCode.NONE, member.acknowledge(0, 0, ShareScript.RELEASE));
        assertEquals(List.of(), member.poll(1));
    }
}
