package io.odradek.broker.net;

import java.util.Comparator;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The one budget for what all connections hold for their clients: responses that the socket has not taken, and received bytes that {@link
 * RequestMemory} has not admitted yet. Nobody waits for it, because a client may stall for minutes. Above half of it, connections work
 * with small buffers. Above all of it, those that have held the most for the longest are closed. Thread-safe.
 */
final class ConnectionMemory {
    /** The size of reads, and of chunks for TLS, while memory {@link #isShort}. */
    static final int SMALL_BUFFER_BYTES = 16 << 10;

    /** Less than this is not charged, so that small requests and responses touch no shared counter. */
    private static final int UNIT_BYTES = 4 << 10;

    private static final long CLOSED = -1;

    private final long limit;
    private final AtomicLong used = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean evicting = new AtomicBoolean();

    ConnectionMemory(long limit) {
        this.limit = limit;
    }

    /** @param onEvicted must close the connection; called on any thread */
    Account open(Runnable onEvicted) {
        var account = new Account(onEvicted);
        accounts.add(account);
        return account;
    }

    boolean isShort() {
        return used.get() > limit / 2;
    }

    long used() {
        return used.get();
    }

    /** Frees an eighth of the budget at once, because it visits every connection. */
    private void evict() {
        if (!evicting.compareAndSet(false, true)) {
            return;
        }
        record Candidate(Account account, double byteNanos) {}
        try {
            long now = System.nanoTime();
            Iterator<Candidate> worstFirst = accounts.stream()
                    .filter(account -> account.charged.get() > 0)
                    .map(account -> new Candidate(account, (double) account.charged.get() * (now - account.sinceNanos)))
                    .sorted(Comparator.comparingDouble(Candidate::byteNanos).reversed())
                    .iterator();
            while (used.get() > limit - limit / 8 && worstFirst.hasNext()) {
                Account account = worstFirst.next().account;
                account.close();
                account.onEvicted.run();
            }
        } finally {
            evicting.set(false);
        }
    }

    /** One connection's share. Confined to its event loop, except for {@link #close}. */
    final class Account {
        private final Runnable onEvicted;
        private final AtomicLong charged = new AtomicLong();

        /** When its charge last began or shrank. */
        private volatile long sinceNanos;

        private long input;
        private long output;

        private Account(Runnable onEvicted) {
            this.onEvicted = onEvicted;
        }

        void setInput(long bytes) {
            input = bytes;
            update();
        }

        void setOutput(long bytes) {
            output = bytes;
            update();
        }

        /** Adds to the output for a copy that only saves time, unless memory would become short. */
        boolean tryAddOutput(int bytes) {
            boolean fits = used.get() + bytes <= limit / 2;
            if (fits) {
                setOutput(output + bytes);
            }
            return fits;
        }

        private void update() {
            long before = charged.get();
            long after = (input + output) / UNIT_BYTES * UNIT_BYTES;
            if (before == after || before == CLOSED) {
                return;
            }
            if (after > 0 && (before == 0 || after < before)) {
                sinceNanos = System.nanoTime();
            }
            if (charged.compareAndSet(before, after) && used.addAndGet(after - before) > limit) {
                evict();
            }
        }

        void close() {
            accounts.remove(this);
            used.addAndGet(-Math.max(0, charged.getAndSet(CLOSED)));
        }
    }
}
