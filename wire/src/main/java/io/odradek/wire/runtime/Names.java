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
 * Resolves the host names of other nodes asynchronously. DNS may take many seconds, so lookups run on a small thread
 * pool, and concurrent callers share one lookup per name. Every call triggers a lookup, because nodes may return at
 * other addresses; previous results are only a fallback. Thread-safe.
 */
public final class Names {
    /** One per process, like the system's resolver. */
    public static final Names SHARED = new Names(InetAddress::getAllByName);

    /** After this wait, a caller gets the name's previous addresses. */
    private static final long FALLBACK_AFTER_MS = 200;

    private static final int THREADS = 16;
    private static final int QUEUED_MAX = 1024;
    private static final int REMEMBERED_MAX = 1024;
    private static final int PORT_MAX = 65_535;

    private final Resolver system;
    private final ThreadPoolExecutor threads;
    private final Map<String, CompletableFuture<List<InetAddress>>> inFlight = new ConcurrentHashMap<>();

    /** The latest addresses of each name, starting with the one to try first. Guarded by itself. */
    private final Map<String, List<InetAddress>> latest = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<InetAddress>> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** A blocking name lookup. */
    @FunctionalInterface
    public interface Resolver {
        InetAddress[] addresses(String name) throws UnknownHostException;
    }

    /**
     * The result of a lookup. Both futures fail with an {@link UnknownHostException} whose message is a clause for the
     * log. Callbacks run on a thread of this class or on the caller's.
     *
     * @param soon completes within 200 ms if the name was resolved before, possibly with outdated addresses
     * @param sure completes when the lookup has finished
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

    /** Why the host and port are invalid regardless of DNS, as a clause for the log. */
    public static Optional<String> flaw(String host, int port) {
        if (host.isBlank()) {
            return Optional.of("its address names no host");
        }
        return port > 0 && port <= PORT_MAX
                ? Optional.empty()
                : Optional.of("its port " + port + " is not from 1 to " + PORT_MAX);
    }

    /**
     * Resolves all IPv4 and IPv6 addresses of {@code host}, which is a name or an address literal with or without
     * brackets. The first is the one that was {@link #reached} last; until one is reached, successive results rotate.
     */
    public Answer find(String host) {
        String name = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        if (name.isBlank()) {
            // The system would resolve it to the local host.
            return only(failed("its address names no host"));
        }
        @Nullable InetAddress literal = literal(name);
        if (literal != null) {
            return only(CompletableFuture.completedFuture(List.of(literal)));
        }
        CompletableFuture<List<InetAddress>> sure = inFlight.computeIfAbsent(name, this::begin);
        if (sure.isDone()) {
            inFlight.remove(name, sure); // The lookup was rejected and never started.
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
        // Removed first, so that a caller that retries because of this result starts a new lookup.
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

    /** Records a successful connection to {@code address}: later results for this name start with it. */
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

    /** Unwraps a future's exception into a clause for the log. */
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
