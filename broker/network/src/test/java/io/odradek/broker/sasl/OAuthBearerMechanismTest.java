package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.odradek.broker.sasl.SaslMechanism.Conversation;
import io.odradek.broker.sasl.SaslMechanism.SaslResult;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which OAuth tokens are accepted, and for how long. */
@Timeout(30)
final class OAuthBearerMechanismTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Date IN_AN_HOUR = Date.from(NOW.plusSeconds(3600));
    private static final ECKey KNOWN = key("known");
    private static final ECKey NEXT = key("next");

    private final Issuer issuer = new Issuer();
    private final List<Thread> threads = new ArrayList<>();
    private final JwksCache keys = keys();
    private final SaslMechanism mechanism = new OAuthBearerMechanism(
            new JwtValidationRules(Set.of("odradek"), "issuer", "sub", "scope", 30), keys, () -> NOW);

    private static final class Issuer implements JwksCache.Source {
        volatile List<ECKey> keys = List.of(KNOWN);
        volatile boolean returnsNoKeys;
        final AtomicInteger reads = new AtomicInteger();

        @Override
        public String read() throws IOException {
            reads.incrementAndGet();
            if (returnsNoKeys) {
                return "{\"keys\": []}";
            }
            if (keys.isEmpty()) {
                throw new IOException("the issuer is away");
            }
            return new JWKSet(List.copyOf(keys)).toString();
        }

        @Override
        public String name() {
            return "the test's issuer";
        }
    }

    private JwksCache keys() {
        return keys(3_600_000);
    }

    private JwksCache keys(long refreshMs) {
        var cache = new JwksCache(issuer, new JwksCache.RefreshPolicy(refreshMs, 1, 10));
        threads.add(Thread.ofVirtual().start(cache::refreshForever));
        return cache;
    }

    private static ECKey key(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void close() {
        threads.forEach(Thread::interrupt);
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .subject("anna")
                .issuer("issuer")
                .audience("odradek")
                .issueTime(Date.from(NOW.minusSeconds(60)))
                .expirationTime(IN_AN_HOUR);
    }

    private static String signed(JWTClaimsSet claims, ECKey signingKey) throws JOSEException {
        return signed(claims, JWSAlgorithm.ES256, signingKey.getKeyID(), new ECDSASigner(signingKey));
    }

    private static String signed(JWTClaimsSet claims, JWSAlgorithm algorithm, String key, JWSSigner signer)
            throws JOSEException {
        var token = new SignedJWT(new JWSHeader.Builder(algorithm).keyID(key).build(), claims);
        token.sign(signer);
        return token.serialize();
    }

    private static ByteString message(String token) {
        return ByteString.copyFromUtf8("n,,\u0001auth=Bearer " + token + "\u0001\u0001");
    }

    /** Retries a deferred login, as a client does. */
    private SaslResult logIn(String token) throws InterruptedException {
        while (true) {
            SaslResult result = mechanism.begin().next(message(token));
            if (!(result instanceof SaslResult.Deferred)) {
                return result;
            }
            Thread.sleep(5);
        }
    }

    private String rejectionReason(String token) throws InterruptedException {
        assertInstanceOf(
                SaslResult.Challenge.class,
                logIn(token),
                "the client first gets an error report, which it acknowledges");
        Conversation conversation = mechanism.begin();
        var _ = conversation.next(message(token));
        return assertInstanceOf(SaslResult.Rejected.class, conversation.next(ByteString.copyFromUtf8("\u0001")))
                .reason();
    }

    @Test
    void tokenDeterminesUserAndSessionLifetime() throws Exception {
        assertEquals(
                new SaslResult.Accepted(
                        ByteString.EMPTY, "anna", IN_AN_HOUR.toInstant().toEpochMilli()),
                logIn(signed(claims().build(), KNOWN)));
    }

    /** Otherwise its session would expire immediately. */
    @Test
    void justExpiredTokenIsAcceptedWithinTheClockSkew() throws Exception {
        var ended = claims().expirationTime(Date.from(NOW.minusSeconds(10))).build();
        assertEquals(
                new SaslResult.Accepted(
                        ByteString.EMPTY, "anna", NOW.plusSeconds(20).toEpochMilli()),
                logIn(signed(ended, KNOWN)));
    }

    @Test
    void tokenWithWrongClaimsOrSignatureIsRejected() throws Exception {
        String failure = rejectionReason(signed(claims().audience("another").build(), KNOWN));
        assertTrue(failure.contains("aud"), failure);
        failure = rejectionReason(signed(claims().issuer("another").build(), KNOWN));
        assertTrue(failure.contains("iss"), failure);
        failure = rejectionReason(
                signed(claims().expirationTime(Date.from(NOW.minusSeconds(31))).build(), KNOWN));
        assertTrue(failure.contains("Expired"), failure);
        failure = rejectionReason(signed(claims().expirationTime(null).build(), KNOWN));
        assertTrue(failure.contains("exp"), failure);
        failure = rejectionReason(signed(claims().subject(" ").build(), KNOWN));
        assertEquals("invalid OAuth token: the sub claim names no user", failure);
        var stolen = new ECKey.Builder(NEXT).keyID(KNOWN.getKeyID()).build();
        failure = rejectionReason(signed(claims().build(), stolen));
        assertTrue(failure.contains("Invalid signature"), failure);
    }

    /** Apache Kafka accepts unsigned tokens if no keys are configured (KIP-255). */
    @Test
    void unsignedTokenIsRejected() throws Exception {
        String failure = rejectionReason(new PlainJWT(claims().build()).serialize());
        assertTrue(failure.startsWith("invalid OAuth token"), failure);
        var secret = new MACSigner(KNOWN.toPublicJWK().toJSONString());
        failure = rejectionReason(signed(claims().build(), JWSAlgorithm.HS256, KNOWN.getKeyID(), secret));
        assertTrue(failure.startsWith("invalid OAuth token"), failure);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n,,",
                "n,,\u0001\u0001",
                "n,,\u0001auth=Bearer \u0001\u0001",
                "n,,\u0001auth=Bearer a.b.c\u0001\u0001"
            })
    void malformedMessageIsRejected(String message) throws Exception {
        var _ = logIn(signed(claims().build(), KNOWN));
        Conversation conversation = mechanism.begin();
        assertInstanceOf(SaslResult.Challenge.class, conversation.next(ByteString.copyFromUtf8(message)));
        assertInstanceOf(SaslResult.Rejected.class, conversation.next(ByteString.copyFromUtf8("\u0001")));
    }

    /** An unauthenticated client can send this. */
    @Test
    void aFloodOfSeparatorsIsRefused() {
        Conversation conversation = mechanism.begin();
        ByteString flood = ByteString.copyFromUtf8("n,," + "\u0001".repeat(60_000));
        assertInstanceOf(SaslResult.Challenge.class, conversation.next(flood));
        assertInstanceOf(SaslResult.Rejected.class, conversation.next(ByteString.copyFromUtf8("\u0001")));
    }

    @Test
    void emptyKeySetDoesNotReplaceKnownKeys() throws Exception {
        SaslMechanism often =
                new OAuthBearerMechanism(new JwtValidationRules(Set.of(), "", "sub", "scope", 30), keys(1), () -> NOW);
        ByteString hello = message(signed(claims().build(), KNOWN));
        while (often.begin().next(hello) instanceof SaslResult.Deferred) {
            Thread.sleep(5);
        }
        issuer.returnsNoKeys = true;
        int before = issuer.reads.get();
        while (issuer.reads.get() < before + 3) {
            Thread.sleep(5);
        }
        assertInstanceOf(SaslResult.Accepted.class, often.begin().next(hello));
    }

    @Test
    void differentAuthorizationIdIsRejected() throws Exception {
        String token = signed(claims().build(), KNOWN);
        var _ = logIn(token);
        for (String other : List.of("otto", "anna")) {
            SaslResult result = mechanism
                    .begin()
                    .next(ByteString.copyFromUtf8(
                            "n,a=%s,\u0001host=x\u0001auth=Bearer %s\u0001\u0001".formatted(other, token)));
            assertEquals(other.equals("anna"), result instanceof SaslResult.Accepted, result.toString());
        }
    }

    /** Logins recover if the issuer rotates its keys or was unreachable when this broker started. */
    @Test
    void unknownKeyTriggersARefresh() throws Exception {
        issuer.keys = List.of();
        JwksCache late = keys();
        SaslMechanism waiting =
                new OAuthBearerMechanism(new JwtValidationRules(Set.of(), "", "sub", "scope", 30), late, () -> NOW);
        ByteString hello = message(signed(claims().build(), NEXT));
        assertInstanceOf(SaslResult.Deferred.class, waiting.begin().next(hello));
        issuer.keys = List.of(KNOWN, NEXT);
        SaslResult result = waiting.begin().next(hello);
        while (result instanceof SaslResult.Deferred) {
            Thread.sleep(5);
            result = waiting.begin().next(hello);
        }
        assertInstanceOf(SaslResult.Accepted.class, result);
        assertInstanceOf(
                SaslResult.Challenge.class,
                waiting.begin().next(message(signed(claims().build(), key("made up")))),
                "unknown key ids do not trigger repeated refreshes");
    }
}
