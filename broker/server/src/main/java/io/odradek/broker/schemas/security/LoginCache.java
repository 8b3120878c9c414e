package io.odradek.broker.schemas.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import io.odradek.common.runtime.Caches;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recent login results by fingerprint. An entry ends at once when the user's SCRAM credential or delegation token
 * changes in the metadata. Rejections have a map of their own, so that they cannot evict users. Thread-safe.
 */
final class LoginCache {
    static final long REJECTION_LIFETIME_MS = 5_000;

    private static final int MAX_ENTRIES = 10_000;

    private record Entry(LoginResult result, List<Optional<?>> stored, long fromMs, long untilMs) {}

    private final CredentialVerifier verifier;
    private final long lifetimeMs;
    private final Cache<ByteString, Entry> accepted = Caches.ofSize(MAX_ENTRIES);
    private final Cache<ByteString, Entry> rejected = Caches.ofSize(MAX_ENTRIES);
    private final Map<ByteString, CompletableFuture<LoginResult>> inFlight = new ConcurrentHashMap<>();

    /** @param lifetimeMs bounds the delay of a revocation that the metadata does not show */
    LoginCache(CredentialVerifier verifier, long lifetimeMs) {
        this.verifier = verifier;
        this.lifetimeMs = lifetimeMs;
    }

    /** Whether the last check of these credentials accepted them, however long ago. */
    boolean wasAccepted(ByteString fingerprint) {
        return accepted.getIfPresent(fingerprint) != null;
    }

    /** Returns the cached result, or else that of {@code login}, which concurrent calls share. */
    LoginResult get(ByteString fingerprint, String claimedUser, Supplier<LoginResult> login) {
        // Read before the login, so that a change during it outdates the entry.
        List<Optional<?>> stored = verifier.storedCredentials(claimedUser);
        @Nullable Entry entry = accepted.getIfPresent(fingerprint);
        entry = entry == null ? rejected.getIfPresent(fingerprint) : entry;
        long nowMs = verifier.clock().millis();
        if (entry != null && nowMs >= entry.fromMs && nowMs < entry.untilMs && entry.stored.equals(stored)) {
            return entry.result;
        }
        CompletableFuture<LoginResult> own = new CompletableFuture<>();
        @Nullable CompletableFuture<LoginResult> running = inFlight.putIfAbsent(fingerprint, own);
        if (running != null) {
            return running.join();
        }
        try {
            LoginResult result = login.get();
            put(fingerprint, result, stored, nowMs);
            own.complete(result);
            return result;
        } finally {
            inFlight.remove(fingerprint);
            own.complete(new LoginResult.Deferred("the login failed unexpectedly"));
        }
    }

    private void put(ByteString fingerprint, LoginResult result, List<Optional<?>> stored, long nowMs) {
        switch (result) {
            case LoginResult.Accepted login -> {
                rejected.invalidate(fingerprint);
                accepted.put(
                        fingerprint, new Entry(result, stored, nowMs, Math.min(login.expiryMs(), nowMs + lifetimeMs)));
            }
            case LoginResult.Rejected _ -> {
                accepted.invalidate(fingerprint);
                rejected.put(fingerprint, new Entry(result, stored, nowMs, nowMs + REJECTION_LIFETIME_MS));
            }
            case LoginResult.Deferred _ -> {}
        }
    }
}
