package io.odradek.http.console.access;

import io.odradek.http.server.HttpError;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The signed-in users of the web console, by session token. Thread-safe: synchronized. */
final class ConsoleSessions<C extends ConsoleSessions.User> {
    /** What a session holds to authenticate its user to the brokers. */
    interface User {
        String user();
    }

    static final int PER_USER = 8;
    static final int TOTAL = 256;
    static final long IDLE_MS = 30 * 60_000;
    static final long MAX_AGE_MS = 12 * 60 * 60_000;

    /** @param verifiedMs when the cluster last accepted the password */
    record Session<C>(C credentials, long createdMs, long usedMs, long verifiedMs) {}

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session<C>> byToken = new LinkedHashMap<>();

    static HttpError missing() {
        return new HttpError(401, "There is no session, or it has expired: sign in.");
    }

    /** A user with too many sessions loses the oldest one, and never evicts another user's session. */
    synchronized String open(C credentials, long nowMs) {
        expire(nowMs);
        List<String> userTokens = byToken.entrySet().stream()
                .filter(e -> e.getValue().credentials.user().equals(credentials.user()))
                .map(Map.Entry::getKey)
                .toList();
        if (userTokens.size() >= PER_USER) {
            byToken.remove(userTokens.getFirst());
        } else if (byToken.size() >= TOTAL) {
            throw new HttpError(
                    503,
                    "This console has reached its limit of %d sessions: use another node's console.".formatted(TOTAL));
        }
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        byToken.put(token, new Session<>(credentials, nowMs, nowMs, nowMs));
        return token;
    }

    synchronized Optional<Session<C>> use(String token, long nowMs) {
        expire(nowMs);
        return Optional.ofNullable(byToken.computeIfPresent(
                token, (_, s) -> new Session<>(s.credentials, s.createdMs, nowMs, s.verifiedMs)));
    }

    synchronized void markVerified(String token, long nowMs) {
        byToken.computeIfPresent(token, (_, s) -> new Session<>(s.credentials, s.createdMs, s.usedMs, nowMs));
    }

    synchronized void end(String token) {
        byToken.remove(token);
    }

    private void expire(long nowMs) {
        byToken.values().removeIf(s -> nowMs - s.usedMs >= IDLE_MS || nowMs - s.createdMs >= MAX_AGE_MS);
    }
}
