package io.odradek.tools.web.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One user's links, of which a few are kept to save the next request its handshakes. Thread-safe by its monitor. */
public final class BoundedClientPool {
    private static final int MAX_IDLE = 2;

    private final Map<String, String> client;
    private final Deque<BoundedKafkaClient> idle = new ArrayDeque<>();
    private boolean closed;

    BoundedClientPool(Map<String, String> client) {
        this.client = client;
    }

    public <T> T use(Function<BoundedKafkaClient, T> work) {
        BoundedKafkaClient kafka = take().orElseGet(() -> new BoundedKafkaClient(client));
        boolean pooled = false;
        try {
            T result = work.apply(kafka);
            pooled = release(kafka);
            return result;
        } finally {
            if (!pooled) {
                kafka.close();
            }
        }
    }

    private synchronized Optional<BoundedKafkaClient> take() {
        return Optional.ofNullable(idle.pollLast());
    }

    private synchronized boolean release(BoundedKafkaClient kafka) {
        return !closed && idle.size() < MAX_IDLE && idle.add(kafka);
    }

    synchronized void close() {
        closed = true;
        idle.forEach(BoundedKafkaClient::close);
        idle.clear();
    }
}
