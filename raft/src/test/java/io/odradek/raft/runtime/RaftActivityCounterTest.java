package io.odradek.raft.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.raft.Entry;
import io.odradek.raft.core.Output;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RaftActivityCounterTest {
    private final RaftActivityCounter counter = new RaftActivityCounter();

    private static Output append(long first, long last) {
        return new Output.Append(
                1,
                LongStream.rangeClosed(first, last)
                        .mapToObj(index -> new Entry(index, 1, Entry.Kind.COMMAND, new byte[0]))
                        .toList());
    }

    @Test
    void commitLatencyRunsFromEachAppendToTheCommitOfItsLastEntry() {
        counter.count(append(1, 2), true, 100);
        counter.count(append(3, 3), true, 150);
        counter.count(new Output.Committed(1), true, 160);
        assertEquals(new RaftActivity(7, 3, 0, 0, 0), counter.totals(7));
        counter.count(new Output.Committed(3), true, 200);
        assertEquals(new RaftActivity(7, 3, 0, 2, 150), counter.totals(7));
    }

    @Test
    void entriesOfADeposedLeaderAreNotTimed() {
        counter.count(append(1, 1), true, 100);
        counter.count(new Output.LeadsNoMore(1), false, 200);
        counter.count(append(1, 2), false, 300);
        counter.count(new Output.Committed(2), false, 400);
        assertEquals(new RaftActivity(-1, 1, 2, 0, 0), counter.totals(-1));
    }
}
