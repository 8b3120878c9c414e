package io.odradek.tools.web.access;

import io.odradek.tools.web.http.Refusal;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Who is signed in, by token. Thread-safe by its monitor. */
final class Sessions {
    static final int PER_USER = 8;
    static final int IN_ALL = 256;
    static final long IDLE_MS = 30 * 60_000;
    static final long LIFE_MS = 12 * 60 * 60_000;

    /** @param checkedMs when the cluster last accepted the password */
    record Session(Credentials credentials, long beganMs, long usedMs, long checkedMs) {}

    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session> byToken = new LinkedHashMap<>();

    /** A user with too many loses the oldest, and never takes another user's place. */
    synchronized String open(Credentials credentials, long nowMs) {
        expire(nowMs);
        List<String> own = byToken.entrySet().stream()
                .filter(e -> e.getValue().credentials.user().equals(credentials.user()))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= PER_USER) {
            byToken.remove(own.getFirst());
        } else if (byToken.size() >= IN_ALL) {
            throw new Refusal(
                    503, "This console has %d sessions, which is its limit: use another node's.".formatted(IN_ALL));
        }
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        byToken.put(token, new Session(credentials, nowMs, nowMs, nowMs));
        return token;
    }

    synchronized Optional<Session> use(String token, long nowMs) {
        expire(nowMs);
        return Optional.ofNullable(
                byToken.computeIfPresent(token, (_, s) -> new Session(s.credentials, s.beganMs, nowMs, s.checkedMs)));
    }

    synchronized void checked(String token, long nowMs) {
        byToken.computeIfPresent(token, (_, s) -> new Session(s.credentials, s.beganMs, s.usedMs, nowMs));
    }

    synchronized void end(String token) {
        byToken.remove(token);
    }

    private void expire(long nowMs) {
        byToken.values().removeIf(s -> nowMs - s.usedMs >= IDLE_MS || nowMs - s.beganMs >= LIFE_MS);
    }
}
