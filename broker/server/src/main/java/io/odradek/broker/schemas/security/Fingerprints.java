package io.odradek.broker.schemas.security;

import com.google.protobuf.ByteString;
import io.odradek.common.http.Credentials;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Salted digests of credentials, as map keys of a fixed size that reveal nothing. Immutable. */
final class Fingerprints {
    private final byte[] salt = new byte[32];

    Fingerprints(RandomGenerator random) {
        random.nextBytes(salt);
    }

    ByteString of(Credentials credentials, @Nullable InetAddress address, @Nullable X509Certificate certificate) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(salt);
            add(digest, address == null ? new byte[0] : address.getAddress());
            add(digest, certificate == null ? new byte[0] : certificate.getEncoded());
            // Each kind has another number of fields.
            switch (credentials) {
                case Credentials.None _ -> {}
                case Credentials.Bearer(String token) -> add(digest, token.getBytes(StandardCharsets.UTF_8));
                case Credentials.Basic(String user, String password) -> {
                    add(digest, user.getBytes(StandardCharsets.UTF_8));
                    add(digest, password.getBytes(StandardCharsets.UTF_8));
                }
            }
            return ByteString.copyFrom(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to compute the digest of a caller's credentials", e);
        }
    }

    private static void add(MessageDigest digest, byte[] field) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
        digest.update(field);
    }
}
