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
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The object store of a simulated cluster. Its requests outlive the processes that sent them. */
public final class SimStore {
    private static final long MS = 1_000_000;

    /** Observes the PUT requests as they are sent. */
    public interface PutListener {
        void sent(int host, String key, List<ByteBuffer> content);
    }

    private final SimObjectStore service;
    private final SimObjectStore otherBucket;
    private final Map<Integer, SimObjectStore> views = new TreeMap<>();
    private final Set<Integer> misdirected = new HashSet<>();
    private PutListener putListener = (_, _, _) -> {};
    private Consumer<String> readListener = _ -> {};

    /** For the keys that a host does not share with the others at the moment. */
    private final SimObjectStore unshared;

    private BiPredicate<Integer, String> isUnshared = (_, _) -> false;
    private boolean sharing = true;

    public SimStore(Scheduler scheduler, RandomGenerator random) {
        SimObjectStore.Scheduler clock = (delayMs, task) -> scheduler.after(delayMs * MS, task);
        this.service = new SimObjectStore(clock, random);
        this.otherBucket = new SimObjectStore(clock, random);
        this.unshared = new SimObjectStore(clock, random);
        unshared.bucket().onStore(_ -> {
            if (sharing) {
                share();
            }
        });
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

    /** The bucket of the hosts that are {@link #misdirect misdirected}. */
    public SimBucket otherBucket() {
        return otherBucket.bucket();
    }

    /** Gives one host an empty store of its own for some keys, until {@link #share}. */
    public void unshare(int host, Predicate<String> keys) {
        share();
        sharing = false;
        isUnshared = (id, key) -> id == host && keys.test(key);
    }

    /** Moves what that host has stored to the shared bucket, as an operator would. */
    public void share() {
        sharing = true;
        isUnshared = (_, _) -> false;
        for (String key : unshared.bucket().keys("")) {
            bucket().write(key, unshared.bucket().read(key).orElseThrow());
            unshared.bucket().remove(key);
        }
    }

    /** Observes the requests for whole objects as they are sent. */
    public void onRead(Consumer<String> listener) {
        readListener = listener;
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
            putListener.sent(host, key, content);
            return relay(storeOf(key).put(key, content));
        }

        @Override
        public CompletableFuture<ByteBuffer> get(String key, long position, int length) {
            return relay(storeOf(key).get(key, position, length));
        }

        @Override
        public CompletableFuture<ByteBuffer> getAll(String key, int maxLength) {
            readListener.accept(key);
            return relay(storeOf(key).getAll(key, maxLength));
        }

        @Override
        public CompletableFuture<Page> list(String prefix, String startAfter) {
            return relay(storeOf(prefix).list(prefix, startAfter));
        }

        @Override
        public CompletableFuture<List<String>> listDirectories(String directory) {
            return relay(view.listDirectories(directory));
        }

        @Override
        public CompletableFuture<Void> delete(List<String> keys) {
            return relay(storeOf(keys.getFirst()).delete(keys));
        }

        @Override
        public String location() {
            return view.location();
        }

        /** The view belongs to the host, whose next process uses it. */
        @Override
        public void close() {}

        private ObjectStore storeOf(String key) {
            return isUnshared.test(host, key) ? unshared : view;
        }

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
