package io.odradek.broker.replica.follow;

import io.odradek.broker.net.peer.BrokerSpread;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The broker's event loops as one of them sees them, and where its partitions are fetched. The loops form as many groups
 * as there are connections to a leader. Each group shares one connection, on one of its own loops, so a group of one
 * needs no message to another loop.
 *
 * @param own the index of this event loop
 * @param loopOf the index of the event loop that owns a partition
 */
public record FetcherLoops(int own, List<Shard> all, ToIntFunction<PartitionKey> loopOf) {
    /** Runs a task on an event loop, at once if it is this one. */
    void runOn(int loop, Runnable task) {
        if (loop == own) {
            task.run();
        } else {
            all.get(loop).execute(task);
        }
    }

    /** The event loop with the connection to {@code leader}. */
    int connectionLoop(int leader, int fetchers) {
        return member(fetchers, leader, 0);
    }

    /** The event loop that should serve this connection at the leader: not the one that fetches in the other direction. */
    int sessionLoop(int follower, int fetchers) {
        return member(fetchers, follower, 1);
    }

    private int member(int fetchers, int peer, int halfTurns) {
        int groups = Math.min(fetchers, all.size());
        int group = own % groups;
        int size = Math.ceilDiv(all.size() - group, groups);
        return group + groups * ((BrokerSpread.indexOf(peer, size) + halfTurns * size / 2) % size);
    }
}
