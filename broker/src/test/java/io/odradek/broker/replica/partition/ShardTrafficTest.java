package io.odradek.broker.replica.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.partition.TopicTraffic.Sums;
import io.odradek.wire.api.ErrorCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ShardTrafficTest {
    private final ShardTraffic shard = new ShardTraffic();

    @Test
    void aTopicIsForgottenWithItsLastPartitionButNotWhatItAddedToAll() {
        TopicTraffic wool = shard.enter("wool");
        assertEquals(wool, shard.enter("wool"));
        TopicTraffic silk = shard.enter("silk");
        wool.written(3, 100);
        wool.refused(ErrorCode.MESSAGE_TOO_LARGE, 900);
        wool.refused(ErrorCode.NOT_LEADER_OR_FOLLOWER, 5);
        wool.refused(ErrorCode.NOT_ENOUGH_REPLICAS, 5);
        silk.fetched();
        silk.fetched();
        silk.unreadable();
        wool.read(false, 70);
        silk.read(true, 20);
        silk.copied(10);

        var ofWool = new Sums(3, 100, 70, 0, 0, 4, 3, 1, 900, 0, 0);
        var ofSilk = new Sums(0, 0, 0, 10, 20, 0, 0, 0, 0, 2, 1);
        assertEquals(Map.of("wool", ofWool, "silk", ofSilk), shard.byTopic());
        assertEquals(ofWool.plus(ofSilk), shard.sums());

        shard.leave("wool");
        shard.leave("silk");
        assertEquals(Map.of("wool", ofWool), shard.byTopic());
        assertEquals(ofWool.plus(ofSilk), shard.sums());
    }
}
