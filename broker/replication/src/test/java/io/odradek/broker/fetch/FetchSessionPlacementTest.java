package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.message.FetchRequest;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which event loop gets a new fetch session whose request arrives on loop 0. */
final class FetchSessionPlacementTest {
    private static final String TOPIC = "spool";

    private final TwoShardBroker broker;
    private final int local;
    private final int remote;

    FetchSessionPlacementTest() throws IOException {
        broker = new TwoShardBroker();
        local = broker.partition(TOPIC, true, 0);
        remote = broker.partition(TOPIC, false, 0);
    }

    @Test
    void consumerSessionGoesToTheLoopThatHasAllItsPartitions() {
        broker.topics(List.of(1), TOPIC);
        assertEquals(1, loopOf(remote, broker.partition(TOPIC, false, 1)));
    }

    @Test
    void consumerSessionThatSpansLoopsStaysWithItsConnection() {
        broker.topics(List.of(1), TOPIC);
        assertEquals(0, loopOf(remote, local));
    }

    @Test
    void followerSessionGoesToTheLoopThatItNames() {
        var request = FetchRequest.builder().topics(List.of());
        assertEquals(1, broker.sessions().shardIndexOf(request.sessionLoop(31).build(), true));
        assertEquals(0, broker.sessions().shardIndexOf(request.sessionLoop(31).build(), false));
    }

    private int loopOf(int... partitions) {
        List<FetchRequest.FetchPartition> fetched = Arrays.stream(partitions)
                .mapToObj(index ->
                        FetchRequest.FetchPartition.builder().partition(index).build())
                .toList();
        var request = FetchRequest.builder()
                .topics(List.of(new FetchRequest.FetchTopic("", TwoShardBroker.id(TOPIC), fetched)))
                .build();
        return broker.sessions().shardIndexOf(request, false);
    }
}
