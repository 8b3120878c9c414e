package io.odradek.controller.image;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The SCRAM (RFC 5802) computations for one hash function. */
public enum ScramHash {
    SHA_256(1, "SHA-256", 256),
    SHA_512(2, "SHA-512", 512);

    private final int code;
    private final String digest;
    private final String hmac;
    private final int bits;

    ScramHash(int code, String digest, int bits) {
        this.code = code;
        this.digest = digest;
        this.hmac = "HmacSHA" + bits;
        this.bits = bits;
    }

    /** The hash of the user's mechanism; empty if the mechanism is unknown. */
    public static Optional<ScramHash> of(ScramUser user) {
        return Arrays.stream(values())
                .filter(hash -> hash.code == user.mechanism())
                .findFirst();
    }

    /**
     * The hash of the named mechanism.
     *
     * @throws IllegalArgumentException if the mechanism is unknown
     */
    public static ScramHash ofMechanism(String name) {
        return Arrays.stream(values())
                .filter(hash -> hash.mechanism().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown SCRAM mechanism " + name));
    }

    /** The credential key of user {@code name} for this mechanism. */
    public ScramUser user(String name) {
        return new ScramUser(name, code);
    }

    /** Derives the stored credential from a salted password. */
    public ScramCredential credential(ByteString salt, ByteString saltedPassword, int iterations) {
        return new ScramCredential(
                salt, hash(hmac(saltedPassword, "Client Key")), hmac(saltedPassword, "Server Key"), iterations);
    }

    public String mechanism() {
        return "SCRAM-" + digest;
    }

    public ByteString hash(ByteString data) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance(digest).digest(data.toByteArray()));
        } catch (GeneralSecurityException e) {
            throw missing(digest, e);
        }
    }

    public ByteString hmac(ByteString key, String text) {
        try {
            Mac mac = Mac.getInstance(hmac);
            mac.init(new SecretKeySpec(key.toByteArray(), hmac));
            return ByteString.copyFrom(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw missing(hmac, e);
        }
    }

    public ByteString saltedPassword(String password, ByteString salt, int iterations) {
        String algorithm = "PBKDF2With" + hmac;
        try {
            PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt.toByteArray(), iterations, bits);
            return ByteString.copyFrom(
                    SecretKeyFactory.getInstance(algorithm).generateSecret(spec).getEncoded());
        } catch (GeneralSecurityException e) {
            throw missing(algorithm, e);
        }
    }

    public static ByteString xor(ByteString one, ByteString other) {
        byte[] result = one.toByteArray();
        for (int i = 0; i < result.length; i++) {
            result[i] ^= other.byteAt(i);
        }
        return ByteString.copyFrom(result);
    }

    private static IllegalStateException missing(String algorithm, GeneralSecurityException e) {
        return new IllegalStateException(algorithm + " is not available, although every JDK must provide it", e);
    }
}
