package io.odradek.broker.security;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.image.config.ConfigKey;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * SCRAM (RFC 5802) with the credentials in the metadata log: the client shows that it knows the
 * password, which neither sends nor keeps.
 */
public final class ScramMechanism implements SaslMechanism {
    private static final Pattern FIRST =
            Pattern.compile("([ny],(?:a=([^,]*))?,)(n=([^,]+),r=([\\x21-\\x2B\\x2D-\\x7E]+)(,.*)?)");
    private static final Pattern FINAL = Pattern.compile("(c=([^,]+),r=([^,]+)(?:,.*)?),p=([^,]+)");
    private static final int NONCE_BYTES = 24;

    /** The name is a delegation token's (KIP-48). */
    private static final String BY_TOKEN = ",tokenauth=true,";

    /** Of users there are not: nobody shall learn here which there are. */
    private static final int ITERATIONS_OF_NOBODY = 4096;

    private static final int SALT_BYTES = 16;

    private final ScramHash hash;
    private final Supplier<Map<ScramUser, ScramCredential>> credentials;
    private final TokenLogins tokens;
    private final RandomGenerator random;
    private final ByteString secret;

    /**
     * @param credentials as they are when asked for
     * @param random thread-safe
     */
    public ScramMechanism(
            ScramHash hash,
            Supplier<Map<ScramUser, ScramCredential>> credentials,
            TokenLogins tokens,
            RandomGenerator random) {
        this.hash = hash;
        this.credentials = credentials;
        this.tokens = tokens;
        this.random = random;
        this.secret = bytes(NONCE_BYTES);
    }

    private ByteString bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    @Override
    public String name() {
        return hash.mechanism();
    }

    @Override
    public Conversation begin() {
        return new Exchange();
    }

    private final class Exchange implements Conversation {
        private @Nullable Challenged challenged;
        private boolean byToken;

        @Override
        public Turn next(ByteString message) {
            return challenged == null ? first(message.toStringUtf8()) : last(message.toStringUtf8(), challenged);
        }

        @Override
        public boolean isByToken() {
            return byToken;
        }

        @Override
        public String claimedUser() {
            return challenged == null ? "" : challenged.user;
        }

        private Turn first(String message) {
            Matcher first = FIRST.matcher(message);
            if (!first.matches()) {
                return new Turn.Refused("its first message is none of " + name());
            }
            String user = first.group(4).replace("=2C", ",").replace("=3D", "=");
            if (first.group(2) != null
                    && !first.group(2).isEmpty()
                    && !first.group(2).equals(first.group(4))) {
                return new Turn.Refused("user '%s' wants to act for '%s'"
                        .formatted(ConfigKey.shown(user), ConfigKey.shown(first.group(2))));
            }
            byToken = first.group(6) != null && (first.group(6) + ",").contains(BY_TOKEN);
            @Nullable Known known = byToken ? token(user) : user(user);
            ScramCredential credential = known != null ? known.credential : ofNobody(user);
            String nonce = first.group(5) + base64(bytes(NONCE_BYTES));
            String answer = "r=" + nonce + ",s=" + base64(credential.salt()) + ",i=" + credential.iterations();
            challenged = new Challenged(user, known, credential, first.group(1), nonce, first.group(3) + "," + answer);
            return new Turn.Challenge(ByteString.copyFromUtf8(answer));
        }

        private Turn last(String message, Challenged by) {
            Matcher last = FINAL.matcher(message);
            if (!last.matches()
                    || !last.group(3).endsWith(by.nonce) // librdkafka before 2.6.1 puts its own before it once more.
                    || !last.group(2).equals(base64(ByteString.copyFromUtf8(by.header)))) {
                return new Turn.Refused(
                        "the last message of user '%s' does not follow its first".formatted(ConfigKey.shown(by.user)));
            }
            String said = by.said + "," + last.group(1);
            ByteString signature = hash.hmac(by.credential.storedKey(), said);
            @Nullable Known known = by.known;
            if (!isRight(last.group(4), signature, by.credential.storedKey()) || known == null) {
                return new Turn.Refused(flaw(by).formatted(ConfigKey.shown(by.user)));
            }
            return new Turn.Accepted(
                    ByteString.copyFromUtf8("v=" + base64(hash.hmac(by.credential.serverKey(), said))),
                    known.user,
                    known.until);
        }

        private String flaw(Challenged by) {
            if (byToken) {
                return by.known == null
                        ? "there is no valid delegation token '%s'"
                        : "what it showed for delegation token '%s' is not what this broker's delegation.token.secret.key makes of it";
            }
            return by.known == null
                    ? "there is no user '%s' with a credential for " + name()
                    : "the password of user '%s' is another";
        }

        private boolean isRight(String proof, ByteString signature, ByteString storedKey) {
            ByteString given;
            try {
                given = ByteString.copyFrom(Base64.getDecoder().decode(proof));
            } catch (IllegalArgumentException e) {
                return false;
            }
            return given.size() == signature.size()
                    && MessageDigest.isEqual(
                            hash.hash(ScramHash.xor(given, signature)).toByteArray(), storedKey.toByteArray());
        }
    }

    private @Nullable Known user(String name) {
        @Nullable ScramCredential credential = credentials.get().get(hash.user(name));
        return credential == null ? null : new Known(name, credential, Long.MAX_VALUE);
    }

    private @Nullable Known token(String id) {
        return tokens.find(id)
                .map(token -> new Known(
                        token.owner().name(), tokens.credential(hash, id), Math.min(token.maxMs(), token.expiryMs())))
                .orElse(null);
    }

    /** The same each time, and right for no password. */
    private ScramCredential ofNobody(String user) {
        ByteString salt = hash.hmac(secret, user).substring(0, SALT_BYTES);
        return new ScramCredential(salt, hash.hmac(secret, "stored " + user), secret, ITERATIONS_OF_NOBODY);
    }

    static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /**
     * @param user whom the client acts for
     * @param until as in {@link Turn.Accepted}
     */
    private record Known(String user, ScramCredential credential, long until) {}

    /**
     * What the client has to answer.
     *
     * @param user the name that it gave, which may be a token's
     * @param known null where nobody has that name
     * @param header how its first message began
     * @param said all so far that both sign
     */
    private record Challenged(
            String user, @Nullable Known known, ScramCredential credential, String header, String nonce, String said) {}
}
