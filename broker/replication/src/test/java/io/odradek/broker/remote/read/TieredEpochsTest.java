package io.odradek.broker.remote.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.partition.LogException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TieredEpochsTest {

    /** Ten times as many as results are kept. */
    private static final int EPOCHS = 160;

    private final RemotePartitionFixture partition;
    private int polls;

    TieredEpochsTest() throws LogException {
        partition = new RemotePartitionFixture(Map.of(), EPOCHS + 1, 1, 10, 1);
    }

    @Test
    void fetchesOfManyEpochsAllLearnOfAnOutageAndThenOfTheirEnds() {
        partition.store.faults().timeout(30_000).outage(Fault.STALL);
        pollAll().values().forEach(end -> assertInstanceOf(TimeoutException.class, end.exceptionNow()));
        assertEquals(EPOCHS, partition.services.cache().stats().expiredLookups.sum());

        partition.store.faults().heal();
        partition.loop.advanceMs(60_000);
        pollAll().forEach((epoch, end) -> assertEquals(new EpochEnd(epoch, epoch + 1), end.resultNow()));
    }

    /** Has one fetch for each epoch poll whenever it is woken, until all have a result. */
    private Map<Integer, CompletableFuture<EpochEnd>> pollAll() {
        Map<Integer, CompletableFuture<EpochEnd>> results = new HashMap<>();
        IntStream.range(0, EPOCHS)
                .forEach(epoch -> new RemoteWaiter() {
                    @Override
                    public void retryRemoteRead() {
                        polls++;
                        assertTrue(polls < 100_000, "the fetches keep waking each other");
                        var end = TieredEpochs.of(partition.tier).pollEndOf(epoch, this);
                        if (end.isDone()) {
                            results.put(epoch, end);
                        }
                    }
                }.retryRemoteRead());
        partition.runUntil(() -> results.size() == EPOCHS);
        return results;
    }
}
