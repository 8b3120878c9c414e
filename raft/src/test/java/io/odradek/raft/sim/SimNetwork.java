package io.odradek.raft.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * A simulated network that delays, drops, duplicates and reorders messages, breaks links in either direction silently
 * or with a reset, and still delivers messages from dead processes.
 *
 * @param <M> the message type
 */
public final class SimNetwork<M> {

    /**
     * The network's fault rates.
     *
     * @param drop the fraction of messages that are lost, 0 to 1
     * @param duplicate the fraction that arrive twice
     * @param reorder whether messages may be reordered
     */
    public record Quality(long delayNanosMin, long delayNanosMax, double drop, double duplicate, boolean reorder) {
        public static final Quality PERFECT = new Quality(50_000, 200_000, 0, 0, false);
    }

    /** Receives a node's messages and connection events. */
    public interface Endpoint<M> {
        void received(int from, M message);

        void connected(int peer);

        void disconnected(int peer);
    }

    private record Link(int from, int to) {}

    private record Member<M>(SimProcess process, Endpoint<M> endpoint) {}

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final Map<Integer, Member<M>> members = new HashMap<>();
    private final Map<Link, Long> lastArrival = new HashMap<>();
    private final List<Link> cut = new ArrayList<>();
    private Quality quality = Quality.PERFECT;

    public SimNetwork(Scheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    public void quality(Quality other) {
        quality = other;
    }

    public void join(int id, SimProcess process, Endpoint<M> endpoint) {
        Member<M> member = new Member<>(process, endpoint);
        members.put(id, member);
        for (int peer : List.copyOf(members.keySet())) {
            if (peer != id && connects(id, peer)) {
                tellConnected(id, peer);
            }
        }
    }

    /**
     * The process of {@code id} has died.
     *
     * @param reset whether its peers see a connection reset, as when a process dies but not when its host does
     */
    public void leave(int id, boolean reset) {
        members.remove(id);
        for (int peer : List.copyOf(members.keySet())) {
            if (reset && connects(id, peer)) {
                notifyLater(peer, endpoint -> endpoint.disconnected(id));
            }
        }
    }

    /** Resets the connection between two nodes; it is re-established immediately unless the link is cut. */
    public void reset(int a, int b) {
        notifyLater(a, endpoint -> endpoint.disconnected(b));
        notifyLater(b, endpoint -> endpoint.disconnected(a));
        if (connects(a, b)) {
            tellConnected(a, b);
        }
    }

    /** Silently drops all further messages in this direction. */
    public void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    public void heal() {
        List<Link> healed = List.copyOf(cut);
        cut.clear();
        for (Link link : healed) {
            if (members.containsKey(link.from) && members.containsKey(link.to)) {
                tellConnected(link.from, link.to);
            }
        }
    }

    private boolean connects(int a, int b) {
        return !cut.contains(new Link(a, b)) && !cut.contains(new Link(b, a));
    }

    public void send(int from, int to, M message) {
        if (random.nextDouble() < quality.drop) {
            return;
        }
        deliver(from, to, message);
        if (random.nextDouble() < quality.duplicate) {
            deliver(from, to, message);
        }
    }

    private void deliver(int from, int to, M message) {
        Link link = new Link(from, to);
        long arrival = scheduler.nowNanos() + delay();
        if (!quality.reorder) {
            arrival = Math.max(arrival, lastArrival.getOrDefault(link, 0L));
            lastArrival.put(link, arrival);
        }
        scheduler.after(arrival - scheduler.nowNanos(), () -> {
            Member<M> member = members.get(to);
            if (member != null && !cut.contains(link)) {
                member.process.run(() -> member.endpoint.received(from, message));
            }
        });
    }

    private interface ConnectionEvent<M> {
        void notifyLater(Endpoint<M> endpoint);
    }

    private void tellConnected(int a, int b) {
        notifyLater(a, endpoint -> endpoint.connected(b));
        notifyLater(b, endpoint -> endpoint.connected(a));
    }

    private void notifyLater(int to, ConnectionEvent<M> event) {
        scheduler.after(delay(), () -> {
            Member<M> member = members.get(to);
            if (member != null) {
                member.process.run(() -> event.notifyLater(member.endpoint));
            }
        });
    }

    private long delay() {
        return random.nextLong(quality.delayNanosMin, quality.delayNanosMax + 1);
    }
}
