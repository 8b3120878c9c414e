package io.odradek.tools.web.access;

import io.odradek.tools.web.http.Refusal;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits wrong passwords in a sliding minute. An attempt counts from its start, so that parallel ones gain nothing. A user has
 * more than an address: one stranger cannot lock anybody out. Thread-safe by its monitor.
 */
final class Guesses {
    static final int PER_ADDRESS = 5;
    static final int PER_USER = 20;
    static final int IN_ALL = 600;
    static final long WINDOW_MS = 60_000;

    record Guess(String address, String user, long atMs) {}

    private final Deque<Guess> recent = new ArrayDeque<>();

    synchronized Guess begin(String address, String user, long nowMs) {
        recent.removeIf(guess -> nowMs - guess.atMs >= WINDOW_MS);
        if (recent.size() >= IN_ALL
                || recent.stream()
                                .filter(guess -> guess.address.equals(address))
                                .count()
                        >= PER_ADDRESS
                || recent.stream().filter(guess -> guess.user.equals(user)).count() >= PER_USER) {
            throw new Refusal(429, "Too many attempts to sign in have failed: try again in a minute.");
        }
        var guess = new Guess(address, user, nowMs);
        recent.add(guess);
        return guess;
    }

    synchronized void wasRight(Guess guess) {
        recent.remove(guess);
    }
}
