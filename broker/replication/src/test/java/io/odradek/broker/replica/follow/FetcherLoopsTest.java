package io.odradek.broker.replica.follow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.support.ManualShard;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FetcherLoopsTest {
    private static FetcherLoops loop(int own, int count) {
        return new FetcherLoops(own, Collections.nCopies(count, new ManualShard()), _ -> 0);
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "201, 301", "1002, 1003", "10, 20"})
    void eachDirectionWithEachPeerHasAnEventLoopOfItsOwn(int peer, int other) {
        FetcherLoops loops = loop(0, 4);
        assertEquals(
                4,
                IntStream.of(
                                loops.connectionLoop(peer, 1),
                                loops.connectionLoop(other, 1),
                                loops.sessionLoop(peer, 1),
                                loops.sessionLoop(other, 1))
                        .distinct()
                        .count());
    }

    @Test
    void withAFetcherForEachEventLoopRecordsChangeNoThread() {
        for (int own = 0; own < 5; own++) {
            assertEquals(own, loop(own, 5).connectionLoop(7, 8));
            assertEquals(own, loop(own, 5).sessionLoop(7, 8));
        }
    }
}
