package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.sim.ShareScript.Member;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@VirtualTime
final class ShareFetchTest {
    private final ShareScript script = new ShareScript();

    @Test
    void aPartitionWithoutRecordsIsListedOnlyWhenItIsNewToTheSession() {
        Member member = script.join();
        assertEquals(List.of(0), listed(member));
        assertEquals(List.of(), listed(member));
        script.addPartition();
        member.rebalance();
        assertEquals(List.of(1), listed(member));
    }

    private List<Integer> listed(Member member) {
        return ShareScript.partitions(script.await(member.fetch(1, 1)))
                .map(ShareFetchResponse.PartitionData::partitionIndex)
                .toList();
    }

    @Test
    void aFetchWaitsUntilItsPartitionsTogetherHaveMinBytes() {
        script.addPartition();
        Member member = script.idleMember();
        script.produce(0, 3);
        var fetch = member.fetch(500, 1_000);
        script.produce(1, 3);
        script.cluster.run(500);
        assertFalse(fetch.isDone());
        script.produce(0, 3);
        script.cluster.run(100);
        assertTrue(fetch.isDone());
        assertEquals(9, ShareScript.acquired(fetch.join()).size());
    }

    @Test
    void aFetchBelowMinBytesLocksNothingAndGetsWhatIsLeftAfterMaxWait() {
        Member waiting = script.idleMember();
        Member other = script.idleMember();
        var fetch = waiting.fetch(500, 1_000);
        script.produce(0, 2);
        script.cluster.run(1_500);
        assertEquals(List.of("0@0"), other.poll(1));
        assertFalse(fetch.isDone());
        assertEquals(List.of("0@1"), ShareScript.acquired(script.await(fetch)));
    }

    @Test
    void aSessionWithTooManyPartitionsIsClosedAndReleasesItsRecords() {
        Member member = script.idleMember();
        script.produce(0, 1);
        assertEquals(List.of("0@0"), member.poll(1));
        var tooMany = IntStream.rangeClosed(0, 10_000).boxed().toList();
        assertEquals(
                ErrorCode.INVALID_REQUEST.code(),
                script.await(member.fetch(tooMany, 1, 1)).errorCode());
        member.moveTo(1);
        assertEquals(List.of("0@0"), member.poll(1));
    }

    @Test
    void recordsInMoreSlicesThanAResponseHoldsArriveWithTheNextFetch() {
        Member member = script.idleMember();
        int spacing = 10; // Records that are closer share a slice.
        for (int offset = 0; offset < 70 * spacing; offset += spacing) {
            script.produce(0, spacing);
            assertEquals(spacing, member.poll(500).size());
            assertEquals(ErrorCode.NONE, member.acknowledge(offset + 1L, offset + spacing - 1L, ShareScript.ACCEPT));
        }
        List<String> released = new ArrayList<>();
        for (int offset = 0; offset < 70 * spacing; offset += spacing) {
            assertEquals(ErrorCode.NONE, member.acknowledge(offset, offset, ShareScript.RELEASE));
            released.add("0@" + offset);
        }

        assertEquals(released.subList(0, 64), member.poll(500));
        assertEquals(released.subList(64, 70), member.poll(500));
    }
}
