package io.odradek.broker.fetch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * Partitions that have more records for a follower than fit into a response, in the order of their turns. One turn has
 * partitions of a single event loop, because several loops would each fill the response. Confined to the session's
 * event loop.
 */
final class BacklogQueue {
    /** Bounds the work for one response, of which the first partition may take all. */
    static final int MAX_TURN_PARTITIONS = 256;

    private final SequencedMap<Integer, SequencedSet<FetchSessionPartition>> byLoop = new LinkedHashMap<>();

    boolean isEmpty() {
        return byLoop.isEmpty();
    }

    void add(FetchSessionPartition partition) {
        byLoop.computeIfAbsent(partition.shard(), _ -> new LinkedHashSet<>()).add(partition);
    }

    /** Removes the partitions of the next turn, and returns those that are still in the session. */
    List<FetchSessionPartition> takeTurn() {
        Map.Entry<Integer, SequencedSet<FetchSessionPartition>> loop = byLoop.pollFirstEntry();
        SequencedSet<FetchSessionPartition> waiting = loop.getValue();
        List<FetchSessionPartition> turn = new ArrayList<>();
        while (!waiting.isEmpty() && turn.size() < MAX_TURN_PARTITIONS) {
            FetchSessionPartition next = waiting.removeFirst();
            if (!next.removed) {
                turn.add(next);
            }
        }
        if (!waiting.isEmpty()) {
            byLoop.put(loop.getKey(), waiting);
        }
        return turn;
    }

    void clear() {
        byLoop.clear();
    }
}
