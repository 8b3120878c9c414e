package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.ScramHash;
import java.util.Base64;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The client side of SASL SCRAM; see {@link ScramMechanism}. */
public final class ScramLogin implements SaslLogin {
    private static final Pattern CHALLENGE = Pattern.compile("r=([^,]+),s=([^,]+),i=([1-9]\\d{0,5})(?:,.*)?");
    private static final int NONCE_BYTES = 24;
    private static final int OWN_ITERATIONS = 4096;

    /** Caps the iteration count, so that a malicious peer cannot tie up this broker's CPU. */
    private static final int ITERATIONS_MAX = 100_000;

    private final ScramHash hash;
    private final String user;
    private final String password;
    private final RandomGenerator random;
    private final String extensions;

    /** Caches the last salted password, which takes thousands of hashes to compute. */
    private volatile @Nullable Salted salted;

    private record Salted(ByteString salt, int iterations, ByteString password) {}

    public ScramLogin(ScramHash hash, String user, String password, RandomGenerator random) {
        this(hash, user, password, random, "");
    }

    /** Logs in with the id and the base64 HMAC of a delegation token (KIP-48). */
    public static ScramLogin ofToken(ScramHash hash, String tokenId, String hmac, RandomGenerator random) {
        return new ScramLogin(hash, tokenId, hmac, random, ",tokenauth=true");
    }

    private ScramLogin(ScramHash hash, String user, String password, RandomGenerator random, String extensions) {
        this.extensions = extensions;
        this.hash = hash;
        this.user = user;
        this.password = password;
        this.random = random;
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public String mechanism() {
        return hash.mechanism();
    }

    @Override
    public Optional<ScramCredential> credential() {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        ByteString salt = ByteString.copyFrom(bytes);
        return Optional.of(hash.credential(salt, hash.saltedPassword(password, salt, OWN_ITERATIONS), OWN_ITERATIONS));
    }

    @Override
    public Conversation begin(String host) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        String name = user.replace("=", "=3D").replace(",", "=2C");
        return new Exchange(name, ScramMechanism.base64(ByteString.copyFrom(nonce)));
    }

    private ByteString salted(ByteString salt, int iterations) {
        @Nullable Salted last = salted;
        if (last == null || last.iterations != iterations || !last.salt.equals(salt)) {
            last = new Salted(salt, iterations, hash.saltedPassword(password, salt, iterations));
            salted = last;
        }
        return last.password;
    }

    private final class Exchange implements Conversation {
        private final String first;
        private final String nonce;
        private @Nullable String expected;

        Exchange(String name, String nonce) {
            this.first = "n=" + name + ",r=" + nonce + extensions;
            this.nonce = nonce;
        }

        @Override
        public ByteString first() {
            return ByteString.copyFromUtf8("n,," + first);
        }

        @Override
        public Optional<ByteString> next(ByteString serverMessage) throws LoginFailedException {
            String text = serverMessage.toStringUtf8();
            if (expected == null) {
                return Optional.of(ByteString.copyFromUtf8(prove(text)));
            }
            if (!text.equals(expected)) {
                throw new LoginFailedException(
                        "the peer failed to prove that it has the credential of user '%s'".formatted(user));
            }
            return Optional.empty();
        }

        private String prove(String text) throws LoginFailedException {
            Matcher challenge = CHALLENGE.matcher(text);
            if (!challenge.matches()
                    || !challenge.group(1).startsWith(nonce)
                    || Integer.parseInt(challenge.group(3)) > ITERATIONS_MAX) {
                throw new LoginFailedException("the peer's challenge is not valid for " + mechanism());
            }
            ByteString key = salted(salt(challenge.group(2)), Integer.parseInt(challenge.group(3)));
            String last = "c=biws,r=" + challenge.group(1);
            String authMessage = first + "," + text + "," + last;
            ByteString clientKey = hash.hmac(key, "Client Key");
            ByteString proof = ScramHash.xor(clientKey, hash.hmac(hash.hash(clientKey), authMessage));
            expected = "v=" + ScramMechanism.base64(hash.hmac(hash.hmac(key, "Server Key"), authMessage));
            return last + ",p=" + ScramMechanism.base64(proof);
        }

        private ByteString salt(String text) throws LoginFailedException {
            try {
                return ByteString.copyFrom(Base64.getDecoder().decode(text));
            } catch (IllegalArgumentException e) {
                throw new LoginFailedException("the peer's challenge is not valid for " + mechanism());
            }
        }
    }
}
