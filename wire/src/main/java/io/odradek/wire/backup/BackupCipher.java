package io.odradek.wire.backup;

import com.google.protobuf.ByteString;
import io.odradek.wire.control.backup.SealedSecrets;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the secrets of a backup with AES-256-GCM, under a key that PBKDF2-HMAC-SHA512 derives from the backup secret.
 * Deriving takes about 0.5 s of CPU, so keep the instance. Immutable.
 */
public final class BackupCipher {

    private static final int ITERATIONS = 210_000;
    private static final int ITERATIONS_MAX = 10_000_000;
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int KEY_BITS = 256;
    private static final int TAG_BITS = 128;

    private final ByteString salt;
    private final SecretKey key;

    /** @param random supplies the salt */
    public BackupCipher(String secret, RandomGenerator random) {
        this.salt = randomBytes(random, SALT_BYTES);
        this.key = derive(secret, salt, ITERATIONS);
    }

    /** @param context is authenticated, so that the result cannot be moved to another backup */
    public SealedSecrets seal(byte[] plaintext, String context, RandomGenerator random) {
        ByteString nonce = randomBytes(random, NONCE_BYTES);
        try {
            return SealedSecrets.newBuilder()
                    .setIterations(ITERATIONS)
                    .setSalt(salt)
                    .setNonce(nonce)
                    .setCiphertext(ByteString.copyFrom(
                            cipher(Cipher.ENCRYPT_MODE, key, nonce, context).doFinal(plaintext)))
                    .build();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Returns empty if the secret or the context is not the one that sealed it, or if it was changed. */
    public static Optional<byte[]> open(SealedSecrets sealed, String secret, String context) {
        if (sealed.getIterations() < 1
                || sealed.getIterations() > ITERATIONS_MAX
                || sealed.getSalt().isEmpty()
                || sealed.getNonce().size() != NONCE_BYTES) {
            return Optional.empty();
        }
        SecretKey key = derive(secret, sealed.getSalt(), sealed.getIterations());
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, sealed.getNonce(), context)
                    .doFinal(sealed.getCiphertext().toByteArray()));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static SecretKey derive(String secret, ByteString salt, int iterations) {
        var spec = new PBEKeySpec(secret.strip().toCharArray(), salt.toByteArray(), iterations, KEY_BITS);
        try {
            return new SecretKeySpec(
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                            .generateSecret(spec)
                            .getEncoded(),
                    "AES");
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private static Cipher cipher(int mode, SecretKey key, ByteString nonce, String context)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce.toByteArray()));
        cipher.updateAAD(context.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static ByteString randomBytes(RandomGenerator random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("This JDK lacks AES-GCM or PBKDF2: " + cause.getMessage(), cause);
    }
}
