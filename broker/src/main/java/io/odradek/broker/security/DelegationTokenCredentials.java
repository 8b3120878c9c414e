package io.odradek.broker.security;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.image.TokenSecret;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Delegation tokens as SCRAM knows users (KIP-48): the name is the token's id, and the password what
 * {@link TokenSecret} makes of that, in base64. Thread-safe.
 */
public final class DelegationTokenCredentials {
    private static final int ITERATIONS = 4096;
    private static final int SALT_BYTES = 16;

    /** To make a credential takes milliseconds, and thousands may log in by one token. */
    private static final int MAX_CACHED = 10_000;

    private final @Nullable TokenSecret secret;
    private final Supplier<Map<String, DelegationToken>> tokens;
    private final LongSupplier wallClockMs;
    private final RandomGenerator random;
    private final Map<ScramUser, ScramCredential> credentials = new ConcurrentHashMap<>();

    /**
     * @param secret null where the operator wants no tokens
     * @param tokens by id, as they are when asked for
     * @param random thread-safe
     */
    public DelegationTokenCredentials(
            @Nullable TokenSecret secret,
            Supplier<Map<String, DelegationToken>> tokens,
            LongSupplier wallClockMs,
            RandomGenerator random) {
        this.secret = secret;
        this.tokens = tokens;
        this.wallClockMs = wallClockMs;
        this.random = random;
    }

    /**
     * The token of that id, unless it has expired. Who logs in is a user: a token of a group, say, must
     * not make him the user of that name.
     */
    Optional<DelegationToken> find(String id) {
        return secret == null
                ? Optional.empty()
                : Optional.ofNullable(tokens.get().get(id))
                        .filter(token -> token.owner().type().equals(Principal.USER))
                        .filter(token -> !token.isExpired(wallClockMs.getAsLong()));
    }

    /** Of a token that {@link #find} found. */
    ScramCredential credential(ScramHash hash, String id) {
        if (secret == null) {
            throw new IllegalStateException("there are no tokens");
        }
        ScramUser user = hash.user(id);
        ScramCredential cached = credentials.get(user);
        if (cached != null) {
            return cached;
        }
        byte[] bytes = new byte[SALT_BYTES];
        random.nextBytes(bytes);
        ByteString salt = ByteString.copyFrom(bytes);
        String password = ScramMechanism.base64(secret.hmac(id));
        ScramCredential created = hash.credential(salt, hash.saltedPassword(password, salt, ITERATIONS), ITERATIONS);
        if (credentials.size() >= MAX_CACHED) {
            credentials.clear();
        }
        credentials.put(user, created);
        return created;
    }
}
