package io.odradek.broker.replica.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.stats.TopicTraffic.Totals;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ShardTrafficTest {
    private final ShardTraffic shard = new ShardTraffic();

    @Test
    void topicIsDroppedWithItsLastPartitionButStaysInTheTotal() {
        TopicTraffic wool = shard.addPartition("wool");
        assertEquals(wool, shard.addPartition("wool"));
        TopicTraffic silk = shard.addPartition("silk");
        wool.written(3, 100);
        wool.rejected(ErrorCode.MESSAGE_TOO_LARGE, 900);
        wool.rejected(ErrorCode.NOT_LEADER_OR_FOLLOWER, 5);
        wool.rejected(ErrorCode.NOT_ENOUGH_REPLICAS, 5);
        silk.fetched();
        silk.fetched();
        silk.fetchFailed();
        wool.sentToConsumer(70);
        silk.sentToFollower(20);
        silk.replicatedIn(10);

        var ofWool = new Totals(3, 100, 70, 0, 0, 4, 3, 1, 900, 0, 0);
        var ofSilk = new Totals(0, 0, 0, 10, 20, 0, 0, 0, 0, 2, 1);
        assertEquals(Map.of("wool", ofWool, "silk", ofSilk), shard.byTopic());
        assertEquals(ofWool.plus(ofSilk), shard.totals());

        shard.removePartition("wool");
        shard.removePartition("silk");
        assertEquals(Map.of("wool", ofWool), shard.byTopic());
        assertEquals(ofWool.plus(ofSilk), shard.totals());
    }
}
