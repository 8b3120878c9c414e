package io.odradek.broker.replica.partition;

import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What waits for the end of a shard's turn: flushes, news to fetch sessions and fetches to leaders
 * are started once for all that the turn brought. Confined to its shard.
 */
public final class ShardTurn {
    private final Shard shard;
    private final ShardDisk disk;
    private final Runnable last;
    private final Map<FetchWatch.Subscriber, List<FetchWatch.News>> outbox = new LinkedHashMap<>();
    private List<ShardMember> flushes = new ArrayList<>();
    private List<ShardMember> news = new ArrayList<>();
    private boolean ends;

    /**
     * @param last what ends every turn
     */
    public ShardTurn(Shard shard, ShardDisk disk, Runnable last) {
        this.disk = disk;
        this.shard = shard;
        this.last = last;
    }

    void queueFlush(ShardMember partition) {
        flushes.add(partition);
        end();
    }

    void queueNews(ShardMember partition) {
        if (!partition.newsQueued) {
            partition.newsQueued = true;
            news.add(partition);
            end();
        }
    }

    void tell(FetchWatch.Subscriber subscriber, FetchWatch.News what) {
        outbox.computeIfAbsent(subscriber, _ -> new ArrayList<>(2)).add(what);
        end();
    }

    /** Something is to be fetched or told to a leader. */
    public void queueFetch() {
        end();
    }

    private void end() {
        if (!ends) {
            ends = true;
            shard.execute(this::ended);
        }
    }

    @SuppressWarnings("ReferenceEquality") // There is one object to a shard.
    private void ended() {
        ends = false;
        if (!flushes.isEmpty()) {
            List<ShardMember> due = flushes;
            flushes = new ArrayList<>();
            disk.together(() -> due.forEach(ShardMember::flush));
        }
        if (!news.isEmpty()) {
            List<ShardMember> due = news;
            news = new ArrayList<>();
            for (ShardMember partition : due) {
                partition.newsQueued = false;
                partition.tellNews();
            }
        }
        while (!outbox.isEmpty()) {
            Map.Entry<FetchWatch.Subscriber, List<FetchWatch.News>> next =
                    outbox.entrySet().iterator().next();
            FetchWatch.Subscriber subscriber = next.getKey();
            List<FetchWatch.News> told = next.getValue();
            outbox.remove(subscriber);
            if (subscriber.shard() == shard) {
                subscriber.news(told);
            } else {
                subscriber.shard().execute(() -> subscriber.news(told));
            }
        }
        last.run();
    }
}
