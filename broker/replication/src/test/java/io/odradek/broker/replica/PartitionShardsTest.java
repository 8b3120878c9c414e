package io.odradek.broker.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import io.odradek.log.shard.Shard;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PartitionShardsTest {
    private static final int LEADERS_PER_LOOP = 12;

    @Test
    void oneBrokersLeadersSpreadOverItsEventLoopsInClustersOfAnySize() {
        var random = new SplittableRandom(1);
        for (int loops : new int[] {2, 3, 4, 6, 8, 12, 16, 32}) {
            for (int brokers = 1; brokers <= 32; brokers++) {
                int most = mostLeadersOnOneLoop(new UUID(random.nextLong(), random.nextLong()), loops, brokers);
                assertTrue(
                        most <= 3 * LEADERS_PER_LOOP,
                        "%d leaders on one of %d loops with %d brokers".formatted(most, loops, brokers));
            }
        }
    }

    @Test
    void leadersOfThreeBrokersSpreadEvenly() {
        for (int loops : new int[] {2, 4, 8, 16}) {
            assertEquals(LEADERS_PER_LOOP, mostLeadersOnOneLoop(new UUID(7, 11), loops, 3));
        }
    }

    /** Of a topic whose leaders were placed round-robin. */
    private static int mostLeadersOnOneLoop(UUID topic, int loops, int brokers) {
        var shards = new PartitionShards(
                Stream.<Shard>generate(ManualShard::new).limit(loops).toList());
        int[] leaders = new int[loops];
        for (int i = 0; i < loops * LEADERS_PER_LOOP; i++) {
            leaders[shards.indexOf(topic, i * brokers)]++;
        }
        return Arrays.stream(leaders).max().orElseThrow();
    }
}
