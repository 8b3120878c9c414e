package io.odradek.tools.web.access;

import io.odradek.tools.web.http.ConsoleException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits wrong passwords in a sliding minute. An attempt counts from its start, so that parallel ones gain nothing. A user has
 * more than an address: one stranger cannot lock anybody out. Thread-safe by its monitor.
 */
final class LoginRateLimiter {
    static final int PER_ADDRESS = 5;
    static final int PER_USER = 20;
    static final int TOTAL = 600;
    static final long WINDOW_MS = 60_000;

    record Attempt(String address, String user, long atMs) {}

    private final Deque<Attempt> recent = new ArrayDeque<>();

    synchronized Attempt begin(String address, String user, long nowMs) {
        recent.removeIf(guess -> nowMs - guess.atMs >= WINDOW_MS);
        if (recent.size() >= TOTAL
                || recent.stream()
                                .filter(guess -> guess.address.equals(address))
                                .count()
                        >= PER_ADDRESS
                || recent.stream().filter(guess -> guess.user.equals(user)).count() >= PER_USER) {
            throw new ConsoleException(429, "Too many attempts to sign in have failed: try again in a minute.");
        }
        var attempt = new Attempt(address, user, nowMs);
        recent.add(attempt);
        return attempt;
    }

    synchronized void onSuccess(Attempt attempt) {
        recent.remove(attempt);
    }
}
