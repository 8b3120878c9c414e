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
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulated connections with TCP's guarantees: messages arrive in order and intact, or not at all. A cut link holds
 * messages back until it heals. Peers see a connection close when a process dies, but not when its whole host does.
 */
public final class StreamNetwork {
    /** An address at which no host answers. */
    public static final int NOWHERE = -1;

    static final long CONNECT_TIMEOUT_NANOS = 2_000_000_000L;
    private static final long KEEPALIVE_NANOS = 1_000_000_000L;
    private static final int KEEPALIVES_LOST = 3;

    /** Receives the events of one end of a connection. Called in that end's process. */
    public interface Receiver {
        /** Messages may be sent from now on. */
        default void opened(Stream stream) {}

        void received(Object message);

        /** The last event. Not called on the end that closed the connection. */
        void closed(String reason);
    }

    /** Accepts connections. */
    public interface Acceptor {
        /** Returns the receiver for a new connection; {@code stream} is the accepting end. */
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
    private final Set<Link> severed = new HashSet<>();
    private final Set<Route> blocked = new HashSet<>();
    private final Set<Route> rejected = new HashSet<>();
    private final Map<Route, Integer> misdirected = new HashMap<>();
    private final Set<Stream> stalled = new LinkedHashSet<>();
    private long delayNanosMin = 50_000;
    private long delayNanosMax = 200_000;
    private long delivered;
    private long bytesPerSecond = Long.MAX_VALUE;

    public StreamNetwork(Scheduler scheduler, RandomGenerator random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Sets the range of message delays. */
    public void delay(long nanosMin, long nanosMax) {
        delayNanosMin = nanosMin;
        delayNanosMax = nanosMax;
    }

    /** Limits each direction of each connection. Only frames of the Kafka protocol have a size. */
    public void bandwidth(long newBytesPerSecond) {
        bytesPerSecond = newBytesPerSecond;
    }

    /** The number of open connections that {@code from} has made to a service of {@code to}. */
    public int connections(int from, int to, String service) {
        var route = new Route(from, new Address(to, service));
        return (int) byHost.getOrDefault(from, List.of()).stream()
                .filter(stream -> stream.route.equals(route))
                .count();
    }

    /** Messages delivered so far. */
    public long delivered() {
        return delivered;
    }

    /** The number of connections to or from {@code host}. */
    public int open(int host) {
        return byHost.getOrDefault(host, List.of()).size();
    }

    public void listen(int host, SimProcess process, String service, Acceptor acceptor) {
        vanished.remove(host);
        listeners.put(new Address(host, service), new Listener(process, acceptor));
    }

    /**
     * Starts connecting. The receiver gets {@link Receiver#opened}, or {@link Receiver#closed}: immediately if no
     * process is listening, and after a timeout if the host is unreachable.
     *
     * @param name the host to connect to, unless {@link #misdirect} says otherwise
     * @param keepalive whether both ends detect a dead connection within seconds
     */
    public Stream connect(
            int fromHost, SimProcess process, int name, String service, boolean keepalive, Receiver receiver) {
        int toHost = misdirected.getOrDefault(new Route(fromHost, new Address(name, service)), name);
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
        boolean reachable = to.host != NOWHERE
                && !vanished.contains(to.host)
                && !isCut(local.host(), to.host)
                && !isCut(to.host, local.host());
        Listener listener = listeners.get(to);
        if (!reachable || blocked.contains(local.route)) {
            scheduler.after(CONNECT_TIMEOUT_NANOS, () -> local.fail("connection timed out"));
        } else if (listener == null || !listener.process.isAlive() || rejected.contains(local.route)) {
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
            boolean broken = local.isPeerGone()
                    || remote.isPeerGone()
                    || blocked.contains(local.route)
                    || isCut(local.host(), remote.host())
                    || isCut(remote.host(), local.host());
            if (broken && lost + 1 >= KEEPALIVES_LOST) {
                local.fail("keepalive failed");
                remote.fail("keepalive failed");
            } else {
                keepAlive(local, broken ? lost + 1 : 0);
            }
        });
    }

    /**
     * Handles the death of a host's process.
     *
     * @param hostAlive whether its operating system still closes the connections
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

    /** Handles a host's reboot, which resets its old connections. */
    public void hostReturned(int host) {
        vanished.remove(host);
        for (List<Stream> streams : List.copyOf(byHost.values())) {
            for (Stream stream : List.copyOf(streams)) {
                if (stream.otherHost() == host && stream.isPeerGone()) {
                    scheduler.after(delay(), () -> stream.fail("connection reset by the rebooted peer"));
                }
            }
        }
    }

    /** Breaks every connection between two hosts. */
    public void reset(int a, int b) {
        reset(a, stream -> stream.otherHost() == b);
    }

    /** Breaks every connection to one service of a host. */
    public void reset(int host, String service) {
        reset(host, stream -> stream.route.to.equals(new Address(host, service)));
    }

    private void reset(int host, Predicate<Stream> which) {
        for (Stream stream : List.copyOf(byHost.getOrDefault(host, List.of()))) {
            if (which.test(stream)) {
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

    /** Cuts both directions until {@link #rejoin}, whatever is healed meanwhile. */
    public void sever(int one, int other) {
        severed.add(new Link(one, other));
        severed.add(new Link(other, one));
    }

    public void rejoin() {
        severed.clear();
        heal();
    }

    /** Holds back both directions of the connections that {@code from} makes to one service, as a firewall does. */
    public void block(int from, int to, String service) {
        blocked.add(new Route(from, new Address(to, service)));
    }

    /** Breaks and refuses the connections that {@code from} makes to one service, as a firewall that answers does. */
    public void reject(int from, int to, String service) {
        Route route = new Route(from, new Address(to, service));
        rejected.add(route);
        reset(from, stream -> stream.route.equals(route));
    }

    /** From now on, {@code from} resolves the name of a service to the {@code actual} host. Open connections stay. */
    public void misdirect(int from, int name, String service, int actual) {
        misdirected.put(new Route(from, new Address(name, service)), actual);
    }

    public void heal() {
        misdirected.clear();
        blocked.clear();
        rejected.clear();
        cut.clear();
        List<Stream> waiting = List.copyOf(stalled);
        stalled.clear();
        waiting.forEach(Stream::flushHeld);
    }

    boolean isCut(int from, int to) {
        var link = new Link(from, to);
        return cut.contains(link) || severed.contains(link);
    }

    /** Schedules {@code arrival} after a network delay, but not before {@code earliest}, and then the time that its bytes take. */
    long deliver(long earliest, int bytes, Runnable arrival) {
        long at = Math.max(earliest, scheduler.nowNanos() + delay()) + bytes * 1_000_000_000L / bytesPerSecond;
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

        /** Whether the peer's host died without closing the connection. */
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

        /** Sends a message, in order. It is dropped if the stream is closed. */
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
                int bytes = packet instanceof Message(byte[] frame) ? frame.length : 0;
                lastArrival = streams.deliver(lastArrival, bytes, () -> {
                    arrived++;
                    deliverArrived(to);
                });
            }
        }

        /** Messages held back by a cut link are delivered before any later ones. */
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
                streams.deliver(0, 0, () -> deliverArrived(to));
            }
        }

        /** Closes this end and notifies its receiver. */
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
                dispatch(new End("the peer process exited"));
            }
            closed = true;
            dead = !hostAlive;
        }
    }
}
