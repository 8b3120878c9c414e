package io.odradek.tools.web.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One user's links, of which a few are kept to save the next request its handshakes. Thread-safe by its monitor. */
public final class Links {
    private static final int KEPT = 2;

    private final Map<String, String> client;
    private final Deque<Link> idle = new ArrayDeque<>();
    private boolean closed;

    Links(Map<String, String> client) {
        this.client = client;
    }

    public <T> T use(Function<Link, T> work) {
        Link link = take().orElseGet(() -> new Link(client));
        boolean kept = false;
        try {
            T result = work.apply(link);
            kept = keep(link);
            return result;
        } finally {
            if (!kept) {
                link.close();
            }
        }
    }

    private synchronized Optional<Link> take() {
        return Optional.ofNullable(idle.pollLast());
    }

    private synchronized boolean keep(Link link) {
        return !closed && idle.size() < KEPT && idle.add(link);
    }

    synchronized void close() {
        closed = true;
        idle.forEach(Link::close);
        idle.clear();
    }
}
