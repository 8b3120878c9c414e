package io.odradek.controller.image;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes of a delegation token's id what its holder shows (KIP-48). Every node with the same {@code
 * delegation.token.secret.key} makes the same, so that nobody has to keep it. Immutable.
 */
public final class TokenSecret {
    private static final String ALGORITHM = "HmacSHA512";

    private final SecretKeySpec key;

    private TokenSecret(String key) {
        this.key = new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /** Nothing where {@code key} is empty: then there are no tokens. */
    public static Optional<TokenSecret> of(String key) {
        return key.isEmpty() ? Optional.empty() : Optional.of(new TokenSecret(key));
    }

    public ByteString hmac(String id) {
        return ByteString.copyFrom(hmac(mac(), id));
    }

    /** Which of {@code ids} {@code hmac} belongs to. Takes about a microsecond for each. */
    public Optional<String> find(ByteString hmac, Collection<String> ids) {
        byte[] presented = hmac.toByteArray();
        Mac mac = mac();
        return ids.stream()
                .filter(id -> MessageDigest.isEqual(presented, hmac(mac, id)))
                .findFirst();
    }

    private static byte[] hmac(Mac mac, String id) {
        return mac.doFinal(id.getBytes(StandardCharsets.UTF_8));
    }

    private Mac mac() {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is part of every Java", e);
        }
    }
}
