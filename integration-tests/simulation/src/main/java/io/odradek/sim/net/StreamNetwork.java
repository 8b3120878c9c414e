package io.odradek.sim.net;

import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimProcess;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Connections between simulated machines, with TCP's promises and no more: in order, whole, or not
 * at all. A cut link holds everything back until it heals; a dead process is told to its peers when
 * its host still lives, and by nobody when the host is gone.
 */
public final class StreamNetwork {
    static final long CONNECT_TIMEOUT_NANOS = 2_000_000_000L;
    private static final long KEEPALIVE_NANOS = 1_000_000_000L;
    private static final int KEEPALIVES_LOST = 3;

    /** One side's ear. Called in its process. */
    public interface Receiver {
        /** Messages may be sent from now on. */
        default void opened(Stream stream) {}

        void received(Object message);

        /** Nothing follows. Not called at the side that closed. */
        void closed(String reason);
    }

    /** Takes connections in. */
    public interface Acceptor {
        /** Returns who hears what comes. {@code stream} is this side's. */
        Receiver accept(Stream stream, int fromHost);
    }

    private record Address(int host, String service) {}

    private record Listener(SimProcess process, Acceptor acceptor) {}

    private record Link(int from, int to) {}

    private record Route(int from, Address to) {}

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final Map<Address, Listener> listeners = new HashMap<>();
    private final Map<Integer, List<Stream>> byHost = new HashMap<>();
    private final Set<Integer> vanished = new HashSet<>();
    private final Set<Link> cut = new HashSet<>();
    private final Set<Route> blocked = new HashSet<>();
    private final Set<Stream> stalled = new LinkedHashSet<>();
    private long delayNanosMin = 50_000;
    private long delayNanosMax = 200_000;
    private long delivered;

    public StreamNetwork(Scheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** How long messages travel from now on. */
    public void delay(long nanosMin, long nanosMax) {
        delayNanosMin = nanosMin;
        delayNanosMax = nanosMax;
    }

    /** Messages delivered so far. */
    public long delivered() {
        return delivered;
    }

    /** Connections that {@code host} has one end of. */
    public int open(int host) {
        return byHost.getOrDefault(host, List.of()).size();
    }

    public void listen(int host, SimProcess process, String service, Acceptor acceptor) {
        vanished.remove(host);
        listeners.put(new Address(host, service), new Listener(process, acceptor));
    }

    /**
     * Begins to connect; the ear hears {@link Receiver#opened}, or {@link Receiver#closed} at once when the
     * process is not there and after a timeout when nobody answers.
     *
     * @param keepalive whether both sides notice, in seconds, that nothing arrives any more
     */
    public Stream connect(int fromHost, SimProcess process, int toHost, String service, boolean keepalive, Receiver receiver) {
        Stream local = new Stream(this, fromHost, toHost, process, new Route(fromHost, new Address(toHost, service)));
        local.setReceiver(receiver);
        long rtt = delay() + delay();
        scheduler.after(rtt, () -> connected(local, new Address(toHost, service), keepalive));
        return local;
    }

    private void connected(Stream local, Address to, boolean keepalive) {
        if (local.isClosed() || !local.process().isAlive()) {
            return;
        }
        boolean reachable = !vanished.contains(to.host) && !isCut(local.host(), to.host) && !isCut(to.host, local.host());
        Listener listener = listeners.get(to);
        if (!reachable || blocked.contains(local.route)) {
            scheduler.after(CONNECT_TIMEOUT_NANOS, () -> local.fail("connecting timed out"));
        } else if (listener == null || !listener.process.isAlive()) {
            local.fail("connection refused");
        } else {
            Stream remote = new Stream(this, to.host, local.host(), listener.process, local.route);
            local.pair(remote);
            remote.pair(local);
            add(local);
            add(remote);
            if (keepalive) {
                keepAlive(local, 0);
            }
            listener.process.run(() -> remote.setReceiver(listener.acceptor.accept(remote, local.host())));
            local.open();
        }
    }

    private void add(Stream stream) {
        byHost.computeIfAbsent(stream.host(), _ -> new ArrayList<>()).add(stream);
    }

    void remove(Stream stream) {
        List<Stream> streams = byHost.get(stream.host());
        if (streams != null) {
            streams.remove(stream);
        }
    }

    private void keepAlive(Stream local, int lost) {
        scheduler.after(KEEPALIVE_NANOS, () -> {
            Stream remote = local.peer();
            if (remote == null || (local.isClosed() && remote.isClosed())) {
                return;
            }
            boolean broken =
                    local.isPeerGone() || remote.isPeerGone() || isCut(local.host(), remote.host()) || isCut(remote.host(), local.host());
            if (broken && lost + 1 >= KEEPALIVES_LOST) {
                local.fail("keepalive failed");
                remote.fail("keepalive failed");
            } else {
                keepAlive(local, broken ? lost + 1 : 0);
            }
        });
    }

    /**
     * A process ended.
     *
     * @param hostAlive whether its operating system still says so to the peers
     */
    public void processDied(int host, boolean hostAlive) {
        listeners.keySet().removeIf(address -> address.host == host);
        List<Stream> orphans = byHost.getOrDefault(host, List.of());
        byHost.remove(host);
        if (!hostAlive) {
            vanished.add(host);
        }
        for (Stream orphan : List.copyOf(orphans)) {
            orphan.died(hostAlive);
        }
    }

    /** A host that was gone is there again and knows nothing of its old connections. */
    public void hostReturned(int host) {
        vanished.remove(host);
        for (List<Stream> streams : List.copyOf(byHost.values())) {
            for (Stream stream : List.copyOf(streams)) {
                if (stream.otherHost() == host && stream.isPeerGone()) {
                    scheduler.after(delay(), () -> stream.fail("reset by the peer's new system"));
                }
            }
        }
    }

    /** Breaks every connection between two hosts. */
    public void reset(int a, int b) {
        for (Stream stream : List.copyOf(byHost.getOrDefault(a, List.of()))) {
            if (stream.otherHost() == b) {
                Stream peer = stream.peer();
                stream.fail("connection reset");
                if (peer != null) {
                    peer.fail("connection reset");
                }
            }
        }
    }

    /** Holds back what {@code from} sends to {@code to}. */
    public void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    /** Holds back both directions of the connections that {@code from} makes to one service, as a firewall does. */
    public void block(int from, int to, String service) {
        blocked.add(new Route(from, new Address(to, service)));
    }

    public void heal() {
        blocked.clear();
        cut.clear();
        List<Stream> waiting = List.copyOf(stalled);
        stalled.clear();
        waiting.forEach(Stream::flushHeld);
    }

    boolean isCut(int from, int to) {
        return cut.contains(new Link(from, to));
    }

    /** Lets {@code arrival} happen when something sent now arrives, not before {@code earliest}. */
    long deliver(long earliest, Runnable arrival) {
        long at = Math.max(earliest, scheduler.nowNanos() + delay());
        scheduler.after(at - scheduler.nowNanos(), arrival);
        return at;
    }

    void countDelivery() {
        delivered++;
    }

    private long delay() {
        return random.nextLong(delayNanosMin, delayNanosMax + 1);
    }

    /** One side of a connection. */
    public static final class Stream {
        private sealed interface Packet {}

        private record Message(Object content) implements Packet {}

        private record End(String reason) implements Packet {}

        private final StreamNetwork streams;
        private final int host;
        private final int otherHost;
        private final Route route;
        private final SimProcess process;
        private final ArrayDeque<Packet> inTransit = new ArrayDeque<>();
        private int arrived;
        private @Nullable Stream peer;
        private @Nullable Receiver receiver;
        private boolean closed;
        private boolean dead;
        private long lastArrival;
        private int inFlight;
        private @Nullable Runnable drained;

        private Stream(StreamNetwork streams, int host, int otherHost, SimProcess process, Route route) {
            this.route = route;
            this.streams = streams;
            this.host = host;
            this.otherHost = otherHost;
            this.process = process;
        }

        int host() {
            return host;
        }

        /** The machine at the other end. */
        public int otherHost() {
            return otherHost;
        }

        SimProcess process() {
            return process;
        }

        @Nullable
        Stream peer() {
            return peer;
        }

        void pair(Stream other) {
            peer = other;
        }

        void setReceiver(Receiver listener) {
            receiver = listener;
        }

        void open() {
            process.run(() -> {
                if (!closed && receiver != null) {
                    receiver.opened(this);
                }
            });
        }

        public boolean isClosed() {
            return closed;
        }

        /** Whether neither end is closed, which only a checker can know. */
        public boolean isOpenAtBothEnds() {
            return !closed && peer != null && !peer.closed;
        }

        /** Whether the process at the other end is gone and nobody said so. */
        boolean isPeerGone() {
            return peer != null && peer.dead;
        }

        /** Messages sent and not yet arrived. */
        public int inFlight() {
            return inFlight;
        }

        /** Runs {@code task}, in this side's process, whenever everything sent has arrived. */
        public void onDrained(Runnable task) {
            drained = task;
        }

        /** Sends, behind what was sent before; into the void once closed. */
        public void send(Object message) {
            if (!closed && process.isAlive()) {
                inFlight++;
                dispatch(new Message(message));
            }
        }

        /** Ends the connection; what was sent before still arrives. */
        public void close() {
            if (!closed) {
                closed = true;
                streams.remove(this);
                dispatch(new End("closed by the peer"));
            }
        }

        private void dispatch(Packet packet) {
            Stream to = peer;
            if (to != null) {
                inTransit.add(packet);
                lastArrival = streams.deliver(lastArrival, () -> {
                    arrived++;
                    deliverArrived(to);
                });
            }
        }

        /** What waits behind a cut comes before all that follows, whenever that arrives. */
        private void deliverArrived(Stream to) {
            if (streams.isCut(host, otherHost) || streams.blocked.contains(route)) {
                streams.stalled.add(this);
                return;
            }
            while (arrived > 0) {
                arrived--;
                arrive(to, inTransit.remove());
            }
        }

        private void arrive(Stream to, Packet packet) {
            switch (packet) {
                case Message(Object content) -> {
                    streams.countDelivery();
                    to.process.run(() -> to.receive(content));
                    inFlight--;
                    Runnable task = drained;
                    if (inFlight == 0 && task != null && !closed) {
                        process.run(task);
                    }
                }
                case End(String reason) -> to.fail(reason);
            }
        }

        private void receive(Object content) {
            if (!closed && receiver != null) {
                receiver.received(content);
            }
        }

        void flushHeld() {
            Stream to = peer;
            if (to != null) {
                streams.deliver(0, () -> deliverArrived(to));
            }
        }

        /** The connection is gone for this side. */
        void fail(String reason) {
            if (closed) {
                return;
            }
            closed = true;
            streams.remove(this);
            process.run(() -> {
                if (receiver != null) {
                    receiver.closed(reason);
                }
            });
        }

        void died(boolean hostAlive) {
            if (hostAlive && !closed) {
                dispatch(new End("the process ended"));
            }
            closed = true;
            dead = !hostAlive;
        }
    }
}
