package io.odradek.sim.node;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.io.SimBucket;
import io.odradek.log.io.SimObjectStore;
import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import io.odradek.log.io.SimStoreFaults;
import io.odradek.log.shard.Shard;
import io.odradek.raft.sim.Scheduler;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The object store of a simulated cluster. Its requests outlive the processes that sent them. */
public final class SimStore {
    private static final long MS = 1_000_000;

    /** Observes the PUT requests as they are sent. */
    public interface PutListener {
        void sent(int host, String key);
    }

    private final SimObjectStore service;
    private final SimObjectStore otherBucket;
    private final Map<Integer, SimObjectStore> views = new TreeMap<>();
    private final Set<Integer> misdirected = new HashSet<>();
    private PutListener putListener = (_, _) -> {};

    public SimStore(Scheduler scheduler, RandomGenerator random) {
        SimObjectStore.Scheduler clock = (delayMs, task) -> scheduler.after(delayMs * MS, task);
        this.service = new SimObjectStore(clock, random);
        this.otherBucket = new SimObjectStore(clock, random);
    }

    /** The client of a new process. Its futures complete on {@code loop}, so never while the process is frozen or dead. */
    public ObjectStore open(int host, Shard loop) {
        return new Client(host, misdirected.contains(host) ? otherBucket.newView() : view(host), loop);
    }

    private SimObjectStore view(int host) {
        return views.computeIfAbsent(host, _ -> service.newView());
    }

    public SimBucket bucket() {
        return service.bucket();
    }

    /** The latency and faults for all hosts. */
    public SimStoreFaults faults() {
        return service.faults();
    }

    /** Injects {@code fault} into the requests of one host, also after its restart; null ends the outage. */
    public void outage(int host, @Nullable Fault fault) {
        view(host).outage(fault);
    }

    /** Whether the host's later processes use another bucket, which is empty at first. */
    public void misdirect(int host, boolean wrongBucket) {
        if (wrongBucket) {
            misdirected.add(host);
        } else {
            misdirected.remove(host);
        }
    }

    /** Ends all faults and outages. Late requests still take effect. */
    public void heal() {
        service.faults().heal();
        views.values().forEach(view -> view.outage(null));
    }

    /** The number of requests so far, including failed ones. */
    public long requests(Operation operation) {
        return service.requests(operation);
    }

    /** The number of a host's requests that await a response. */
    public int pendingRequests(int host) {
        return view(host).pendingRequests();
    }

    /** Whether no request can still take effect. */
    public boolean isQuiet() {
        return service.isQuiet();
    }

    public void onPut(PutListener listener) {
        putListener = listener;
    }

    private final class Client implements ObjectStore {
        private final int host;
        private final SimObjectStore view;
        private final Shard loop;

        Client(int host, SimObjectStore view, Shard loop) {
            this.host = host;
            this.view = view;
            this.loop = loop;
        }

        @Override
        public CompletableFuture<Void> put(String key, List<ByteBuffer> content) {
            putListener.sent(host, key);
            return relay(view.put(key, content));
        }

        @Override
        public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
            return relay(view.get(key, position, length));
        }

        @Override
        public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
            return relay(view.getAll(key, maxLength));
        }

        @Override
        public CompletableFuture<Page> list(String prefix, String startAfter) {
            return relay(view.list(prefix, startAfter));
        }

        @Override
        public CompletableFuture<List<String>> listDirectories(String directory) {
            return relay(view.listDirectories(directory));
        }

        @Override
        public CompletableFuture<Void> delete(List<String> keys) {
            return relay(view.delete(keys));
        }

        @Override
        public String location() {
            return view.location();
        }

        /** The view belongs to the host, whose next process uses it. */
        @Override
        public void close() {}

        private <T> CompletableFuture<T> relay(CompletableFuture<T> response) {
            var relayed = new CompletableFuture<T>();
            var _ = response.whenComplete((value, failure) -> loop.execute(() -> {
                if (failure == null) {
                    relayed.complete(value);
                } else {
                    relayed.completeExceptionally(failure);
                }
            }));
            return relayed;
        }
    }
}
