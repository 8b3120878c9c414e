package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.ShareScript.Member;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where a share group with {@code share.auto.offset.reset=latest} starts. */
@VirtualTime
final class ShareStartOffsetTest {
    private final ShareScript script = new ShareScript();

    @Test
    void anAddedPartitionIsDeliveredFromItsFirstRecord() {
        script.produce(0, 3);
        Member member = script.idleMember();
        script.addPartition();
        script.produce(1, 2);
        member.rebalance();
        assertEquals(List.of("1@0", "1@1"), member.drain());
    }

    @Test
    void partitionsAddedToAnEmptyGroupAreDeliveredFromTheirStartUnlessTheyWereReset() {
        script.idleMember().leave();
        script.addPartition();
        script.addPartition();
        script.produce(1, 2);
        script.produce(2, 2);
        script.resetOffset(2, 1);
        script.cluster.shutDown(ScriptedCluster.Shutdown.KILL);
        script.cluster.hosts.forEach(SimHost::start);
        script.cluster.awaitInSync();
        script.awaitPreferredLeaders();
        assertEquals(
                List.of("1@0", "1@1", "2@1"),
                script.join().drain().stream().sorted().toList());
    }

    @Test
    void aRecreatedTopicIsANewTopic() {
        Member member = script.idleMember();
        script.produce(0, 5);
        assertEquals(5, member.poll(5).size());
        assertEquals(ErrorCode.NONE, member.acknowledge(0, 4, ShareScript.ACCEPT));
        script.deleteTopic();
        script.createTopic();
        script.produce(0, 1);
        member.rebalance();
        assertEquals(List.of(), member.drain());
        script.produce(0, 1);
        assertEquals(List.of("0@1"), member.drain());
        script.addPartition();
        script.produce(1, 1);
        member.rebalance();
        assertEquals(List.of("1@0"), member.drain());
    }
}
