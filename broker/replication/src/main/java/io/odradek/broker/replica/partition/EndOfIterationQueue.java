package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.schedule.ManagedReplica;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Defers work to the end of an event-loop iteration, so that flushes, notifications to fetch sessions and fetches from
 * leaders are each started once for everything that the iteration changed. Confined to its event loop.
 *
 * <p>Work is not held back beyond the iteration. Waiting 1 ms before notifying followers would save CPU time, but lower
 * the throughput and add latency under light load.
 */
public final class EndOfIterationQueue {
    private final Shard shard;
    private final ShardIoScheduler disk;
    private final Runnable finalAction;
    private final Map<FetchWatch.Subscriber, List<FetchWatch.Notification>> outbox = new LinkedHashMap<>();
    private List<ManagedReplica> flushes = new ArrayList<>();
    private List<ManagedReplica> toNotify = new ArrayList<>();
    private boolean scheduled;

    /**
     * @param finalAction runs after all other queued work
     */
    public EndOfIterationQueue(Shard shard, ShardIoScheduler disk, Runnable finalAction) {
        this.disk = disk;
        this.shard = shard;
        this.finalAction = finalAction;
    }

    public void queueFlush(ManagedReplica partition) {
        flushes.add(partition);
        schedule();
    }

    void queueNotification(ManagedReplica partition) {
        if (partition.enter(ManagedReplica.Queue.NOTIFICATION)) {
            toNotify.add(partition);
            schedule();
        }
    }

    void send(FetchWatch.Subscriber subscriber, FetchWatch.Notification notification) {
        outbox.computeIfAbsent(subscriber, _ -> new ArrayList<>(2)).add(notification);
        schedule();
    }

    /** A replica fetcher has a request or a progress report to send. */
    public void queueFetch() {
        schedule();
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            shard.execute(this::runQueued);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    boolean isLocal(FetchWatch.Subscriber subscriber) {
        return subscriber.shard() == shard;
    }

    private void runQueued() {
        scheduled = false;
        if (!flushes.isEmpty()) {
            List<ManagedReplica> due = flushes;
            flushes = new ArrayList<>();
            disk.batchFlushes(() -> due.forEach(ManagedReplica::flush));
        }
        if (!toNotify.isEmpty()) {
            List<ManagedReplica> due = toNotify;
            toNotify = new ArrayList<>();
            for (ManagedReplica partition : due) {
                partition.leave(ManagedReplica.Queue.NOTIFICATION);
                partition.notifyWatchers();
            }
        }
        while (!outbox.isEmpty()) {
            Map.Entry<FetchWatch.Subscriber, List<FetchWatch.Notification>> next =
                    outbox.entrySet().iterator().next();
            FetchWatch.Subscriber subscriber = next.getKey();
            List<FetchWatch.Notification> notifications = next.getValue();
            outbox.remove(subscriber);
            if (isLocal(subscriber)) {
                subscriber.onNotifications(notifications);
            } else {
                subscriber.shard().execute(() -> subscriber.onNotifications(notifications));
            }
        }
        finalAction.run();
    }
}
