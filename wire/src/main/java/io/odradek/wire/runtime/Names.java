package io.odradek.wire.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Where the names of other nodes lead. A name server may take many seconds, so nobody looks a name
 * up on a thread of his own: a few threads do it here, each name once at a time, for all who ask.
 * Nothing is kept instead of looking: other nodes come back at other addresses. Thread-safe.
 */
public final class Names {
    /** Of this process, as the system's resolver is. */
    public static final Names SHARED = new Names(InetAddress::getAllByName);

    /** Whoever waits longer is told where the name led the last time. */
    private static final long FALLBACK_AFTER_MS = 200;

    private static final int THREADS = 16;
    private static final int QUEUED_MAX = 1024;
    private static final int REMEMBERED_MAX = 1024;
    private static final int PORT_MAX = 65_535;

    private final Resolver system;
    private final ThreadPoolExecutor threads;
    private final Map<String, CompletableFuture<List<InetAddress>>> inFlight = new ConcurrentHashMap<>();

    /** Guarded by itself: the latest addresses of each name, the one to begin with first. */
    private final Map<String, List<InetAddress>> latest = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<InetAddress>> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** Looks names up, and blocks for as long as that takes. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] addresses(String name) throws UnknownHostException;
    }

    /**
     * What became of a question. Both fail with an {@link UnknownHostException} whose message is a
     * clause for the log. Whoever continues here does it on a thread of this class or his own.
     *
     * @param soon within a moment, where the name was known before: then perhaps outdated
     * @param sure once the name was looked up
     */
    public record Answer(CompletableFuture<List<InetAddress>> soon, CompletableFuture<List<InetAddress>> sure) {}

    public Names(Resolver system) {
        this.system = system;
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUED_MAX),
                Thread.ofPlatform().name("odradek-names-", 0).daemon(true).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Why nobody can be reached there, whatever the name leads to, as a clause for the log. */
    public static Optional<String> flaw(String host, int port) {
        if (host.isBlank()) {
            return Optional.of("its address names no host");
        }
        return port > 0 && port <= PORT_MAX
                ? Optional.empty()
                : Optional.of("its port " + port + " is not from 1 to " + PORT_MAX);
    }

    /**
     * All addresses of {@code host}, of either IP version: a name, or an address with or without
     * brackets. The first is the one that was {@link #reached} last; as long as none was, every
     * answer begins with the next.
     */
    public Answer find(String host) {
        String name = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        if (name.isBlank()) {
            // The system would take it for this computer.
            return only(failed("its address names no host"));
        }
        @Nullable InetAddress literal = literal(name);
        if (literal != null) {
            return only(CompletableFuture.completedFuture(List.of(literal)));
        }
        CompletableFuture<List<InetAddress>> sure = inFlight.computeIfAbsent(name, this::begin);
        if (sure.isDone()) {
            inFlight.remove(name, sure); // It did not even begin.
        }
        @Nullable List<InetAddress> known = latest(name);
        return known == null || sure.isDone()
                ? only(sure)
                : new Answer(sure.copy().completeOnTimeout(known, FALLBACK_AFTER_MS, TimeUnit.MILLISECONDS), sure);
    }

    private static Answer only(CompletableFuture<List<InetAddress>> result) {
        return new Answer(result, result);
    }

    private static @Nullable InetAddress literal(String name) {
        char first = name.charAt(0);
        if (name.indexOf(':') < 0 && (first < '0' || first > '9')) {
            return null;
        }
        try {
            return InetAddress.ofLiteral(name);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private CompletableFuture<List<InetAddress>> begin(String name) {
        CompletableFuture<List<InetAddress>> result = new CompletableFuture<>();
        try {
            threads.execute(() -> lookUp(name, result));
        } catch (RejectedExecutionException e) {
            return failed("too many other names are being looked up");
        }
        return result;
    }

    private void lookUp(String name, CompletableFuture<List<InetAddress>> result) {
        @Nullable List<InetAddress> found = null;
        String problem = "";
        try {
            found = remember(name, List.of(system.addresses(name)));
        } catch (UnknownHostException | RuntimeException e) {
            problem = String.valueOf(e.getMessage());
        }
        // Whoever asks again because of this answer is to have another.
        inFlight.remove(name, result);
        if (found != null) {
            result.complete(found);
        } else {
            result.completeExceptionally(unknown("its name cannot be looked up: " + problem));
        }
    }

    private List<InetAddress> remember(String name, List<InetAddress> found) {
        synchronized (latest) {
            @Nullable List<InetAddress> before = latest.get(name);
            List<InetAddress> inOrder = new ArrayList<>(found);
            int first = before == null ? -1 : found.indexOf(before.getFirst());
            Collections.rotate(inOrder, -Math.max(0, first));
            List<InetAddress> next = new ArrayList<>(inOrder);
            Collections.rotate(next, -1);
            latest.put(name, List.copyOf(next));
            return List.copyOf(inOrder);
        }
    }

    private @Nullable List<InetAddress> latest(String name) {
        synchronized (latest) {
            return latest.get(name);
        }
    }

    /** Somebody answered at {@code address}: later answers about this name begin with it. */
    public void reached(String host, InetAddress address) {
        synchronized (latest) {
            latest.computeIfPresent(host, (_, known) -> {
                int index = known.indexOf(address);
                if (index <= 0) {
                    return known;
                }
                List<InetAddress> inOrder = new ArrayList<>(known);
                Collections.rotate(inOrder, -index);
                return List.copyOf(inOrder);
            });
        }
    }

    /** The clause for the log, out of what a future wraps around it. */
    public static String why(Throwable problem) {
        @Nullable Throwable cause = problem instanceof CompletionException ? problem.getCause() : null;
        return String.valueOf((cause == null ? problem : cause).getMessage());
    }

    private static <T> CompletableFuture<T> failed(String reason) {
        return CompletableFuture.failedFuture(unknown(reason));
    }

    private static UnknownHostException unknown(String reason) {
        return new UnknownHostException(reason);
    }
}
