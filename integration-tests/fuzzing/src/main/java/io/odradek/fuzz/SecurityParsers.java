package io.odradek.fuzz;

import com.google.protobuf.ByteString;
import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.JaasEntry;
import io.odradek.broker.sasl.JwksCache;
import io.odradek.broker.sasl.JwtValidationRules;
import io.odradek.broker.sasl.OAuthBearerMechanism;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.broker.sasl.ScramMechanism;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ScramHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Fuzzes the SASL messages that are parsed before authentication, on the server and the client side, and JAAS
 * configuration lines.
 */
final class SecurityParsers {
    private static final ScramHash HASH = ScramHash.SHA_256;
    private static final ByteString SALT = ByteString.copyFromUtf8("salt");

    /** A single iteration, to keep the test fast. */
    private static final ScramCredential ANNA = HASH.credential(SALT, HASH.saltedPassword("secret", SALT, 1), 1);

    /** {@code {"alg":"ES256","kid":"1"}}, {@code {"sub":"anna","exp":4102444800}}, and a signature that is wrong. */
    private static final String TOKEN =
            "eyJhbGciOiJFUzI1NiIsImtpZCI6IjEifQ.eyJzdWIiOiJhbm5hIiwiZXhwIjo0MTAyNDQ0ODAwfQ." + "A".repeat(86);

    /** The public key of RFC 7517's example. */
    private static final JwksCache ISSUER = new JwksCache(
            new JwksCache.Source() {
                @Override
                public String read() {
                    return """
                            {"keys": [{"kty": "EC", "crv": "P-256", "kid": "1",
                             "x": "MKBCTNIcKUSDii11ySs3526iDZ8AiTo7Tu6KPAqv7D4", "y": "4Etl6SRW2YiLUrN5vfvVHuhp7x8PxltmWWlbbM4IFyM"}]}
                            """;
                }

                @Override
                public String name() {
                    return "the example";
                }
            },
            new JwksCache.RefreshPolicy(3_600_000, 1, 1));

    static {
        var _ = Thread.ofVirtual().start(ISSUER::refreshForever);
    }

    private SecurityParsers() {}

    static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                        "sasl-plain",
                        () -> List.of(FuzzInputs.of("\0anna\0secret"), FuzzInputs.of("anna\0anna\0wrong")),
                        SecurityParsers::plain),
                FuzzedParser.of("sasl-scram", SecurityParsers::scramSeeds, SecurityParsers::scram),
                FuzzedParser.of(
                        "sasl-scram-login",
                        () -> List.of(FuzzInputs.of("X,s=c2FsdA==,i=1")),
                        SecurityParsers::login,
                        SaslLogin.LoginFailedException.class),
                FuzzedParser.of(
                        "sasl-oauthbearer",
                        () -> List.of(
                                FuzzInputs.of("n,,\u0001auth=Bearer " + TOKEN + "\u0001\u0001"),
                                FuzzInputs.of("n,," + "\u0001".repeat(20_000))),
                        SecurityParsers::bearer),
                FuzzedParser.of(
                        "jaas-line",
                        () -> List.of(FuzzInputs.of(
                                "org.x.PlainLoginModule required username=\"anna\" password='\\'s' user_b=c;")),
                        input -> JaasEntry.parse(new String(input, StandardCharsets.UTF_8)),
                        IllegalArgumentException.class));
    }

    private static void plain(byte[] input) {
        var _ = new PlainMechanism(Map.of("anna", "secret")).begin().next(ByteString.copyFrom(input));
    }

    private static void bearer(byte[] input) {
        var _ = new OAuthBearerMechanism(
                        new JwtValidationRules(Set.of(), "", "sub", "scope", 30), ISSUER, InstantSource.system())
                .begin()
                .next(ByteString.copyFrom(input));
    }

    private static SaslMechanism.Conversation beginScram() {
        var random = new SplittableRandom(1);
        return new ScramMechanism(
                        HASH,
                        () -> Map.of(new ScramUser("anna", 1), ANNA),
                        new DelegationTokenCredentials(null, Map::of, () -> 0, random),
                        random)
                .begin();
    }

    private static List<byte[]> scramSeeds() {
        String first = "n,,n=anna,r=abc";
        String challenge = ((SaslMechanism.SaslResult.Challenge) beginScram().next(ByteString.copyFromUtf8(first)))
                .message()
                .toStringUtf8();
        String last = "c=biws," + challenge.substring(0, challenge.indexOf(',')) + ",p=AAAA";
        return List.of(
                FuzzInputs.pair(buffer(first), buffer(last)),
                FuzzInputs.pair(buffer("y,a=anna,n=anna,r=abc,tokenauth=false"), buffer(last)));
    }

    private static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(FuzzInputs.of(text));
    }

    /** The client's two messages. */
    private static void scram(byte[] input) {
        SaslMechanism.Conversation server = beginScram();
        if (server.next(ByteString.copyFrom(FuzzInputs.first(input))) instanceof SaslMechanism.SaslResult.Challenge) {
            var _ = server.next(ByteString.copyFrom(FuzzInputs.rest(input)));
        }
    }

    /** The server's response, appended to the client's own nonce. */
    private static void login(byte[] input) throws SaslLogin.LoginFailedException {
        String text = new String(input, StandardCharsets.UTF_8);
        if (text.matches("(?s).*i=\\d{3,}.*")) {
            return; // Large iteration counts are legal, but slow.
        }
        SaslLogin.Conversation client =
                new ScramLogin(HASH, "anna", "secret", new SplittableRandom(1)).begin("localhost");
        String first = client.first().toStringUtf8();
        String nonce = first.substring(first.indexOf(",r=") + 1);
        var _ = client.next(ByteString.copyFromUtf8(nonce + text));
    }
}
