package io.odradek.broker.security;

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
import io.odradek.broker.security.SaslMechanism.Conversation;
import io.odradek.broker.security.SaslMechanism.Turn;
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

/** Which tokens count, and for how long. */
@Timeout(30)
final class BearerMechanismTest {
    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Date IN_AN_HOUR = Date.from(NOW.plusSeconds(3600));
    private static final ECKey KNOWN = key("known");
    private static final ECKey NEXT = key("next");

    private final Issuer issuer = new Issuer();
    private final List<Thread> threads = new ArrayList<>();
    private final IssuerKeys keys = keys();
    private final SaslMechanism mechanism =
            new BearerMechanism(new BearerRules(Set.of("odradek"), "issuer", "sub", 30), keys, () -> NOW);

    private static final class Issuer implements IssuerKeys.Source {
        volatile List<ECKey> keys = List.of(KNOWN);
        volatile boolean forgetful;
        final AtomicInteger reads = new AtomicInteger();

        @Override
        public String read() throws IOException {
            reads.incrementAndGet();
            if (forgetful) {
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

    private IssuerKeys keys() {
        return keys(3_600_000);
    }

    private IssuerKeys keys(long refreshMs) {
        var looking = new IssuerKeys(issuer, new IssuerKeys.Pace(refreshMs, 1, 10));
        threads.add(Thread.ofVirtual().start(looking::keepUp));
        return looking;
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

    private static String signed(JWTClaimsSet claims, ECKey by) throws JOSEException {
        return signed(claims, JWSAlgorithm.ES256, by.getKeyID(), new ECDSASigner(by));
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

    /** As a client does that is told to come again. */
    private Turn logIn(String token) throws InterruptedException {
        while (true) {
            Turn turn = mechanism.begin().next(message(token));
            if (!(turn instanceof Turn.Postponed)) {
                return turn;
            }
            Thread.sleep(5);
        }
    }

    private String refusal(String token) throws InterruptedException {
        assertInstanceOf(Turn.Challenge.class, logIn(token), "the client is told first, and answers");
        Conversation conversation = mechanism.begin();
        var _ = conversation.next(message(token));
        return assertInstanceOf(Turn.Refused.class, conversation.next(ByteString.copyFromUtf8("\u0001")))
                .why();
    }

    @Test
    void aTokenSaysWhoOneIsAndForHowLong() throws Exception {
        assertEquals(
                new Turn.Accepted(
                        ByteString.EMPTY, "anna", IN_AN_HOUR.toInstant().toEpochMilli()),
                logIn(signed(claims().build(), KNOWN)));
    }

    /** Else its session would be over as it begins. */
    @Test
    void aTokenThatHasJustEndedCountsAsLongAsClocksMayDiffer() throws Exception {
        var ended = claims().expirationTime(Date.from(NOW.minusSeconds(10))).build();
        assertEquals(
                new Turn.Accepted(ByteString.EMPTY, "anna", NOW.plusSeconds(20).toEpochMilli()),
                logIn(signed(ended, KNOWN)));
    }

    @Test
    void anotherOnesTokenIsRefused() throws Exception {
        String flaw = refusal(signed(claims().audience("another").build(), KNOWN));
        assertTrue(flaw.contains("aud"), flaw);
        flaw = refusal(signed(claims().issuer("another").build(), KNOWN));
        assertTrue(flaw.contains("iss"), flaw);
        flaw = refusal(
                signed(claims().expirationTime(Date.from(NOW.minusSeconds(31))).build(), KNOWN));
        assertTrue(flaw.contains("Expired"), flaw);
        flaw = refusal(signed(claims().expirationTime(null).build(), KNOWN));
        assertTrue(flaw.contains("exp"), flaw);
        flaw = refusal(signed(claims().subject(" ").build(), KNOWN));
        assertEquals("its token cannot be accepted: its sub claim names no user", flaw);
        var stolen = new ECKey.Builder(NEXT).keyID(KNOWN.getKeyID()).build();
        flaw = refusal(signed(claims().build(), stolen));
        assertTrue(flaw.contains("Invalid signature"), flaw);
    }

    /** Apache Kafka takes tokens that nobody signed where it is told of no keys (KIP-255). */
    @Test
    void aTokenThatNobodySignedIsRefused() throws Exception {
        String flaw = refusal(new PlainJWT(claims().build()).serialize());
        assertTrue(flaw.startsWith("its token cannot be accepted"), flaw);
        var secret = new MACSigner(KNOWN.toPublicJWK().toJSONString());
        flaw = refusal(signed(claims().build(), JWSAlgorithm.HS256, KNOWN.getKeyID(), secret));
        assertTrue(flaw.startsWith("its token cannot be accepted"), flaw);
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
    void whatIsNoTokenIsRefused(String message) throws Exception {
        var _ = logIn(signed(claims().build(), KNOWN));
        Conversation conversation = mechanism.begin();
        assertInstanceOf(Turn.Challenge.class, conversation.next(ByteString.copyFromUtf8(message)));
        assertInstanceOf(Turn.Refused.class, conversation.next(ByteString.copyFromUtf8("\u0001")));
    }

    /** Whoever sends it has not shown who he is. */
    @Test
    void aFloodOfSeparatorsIsRefused() {
        Conversation conversation = mechanism.begin();
        ByteString flood = ByteString.copyFromUtf8("n,," + "\u0001".repeat(60_000));
        assertInstanceOf(Turn.Challenge.class, conversation.next(flood));
        assertInstanceOf(Turn.Refused.class, conversation.next(ByteString.copyFromUtf8("\u0001")));
    }

    @Test
    void anIssuerThatShowsNoKeysTakesNoneAway() throws Exception {
        SaslMechanism often = new BearerMechanism(new BearerRules(Set.of(), "", "sub", 30), keys(1), () -> NOW);
        ByteString hello = message(signed(claims().build(), KNOWN));
        while (often.begin().next(hello) instanceof Turn.Postponed) {
            Thread.sleep(5);
        }
        issuer.forgetful = true;
        int before = issuer.reads.get();
        while (issuer.reads.get() < before + 3) {
            Thread.sleep(5);
        }
        assertInstanceOf(Turn.Accepted.class, often.begin().next(hello));
    }

    @Test
    void whoActsForAnotherIsRefused() throws Exception {
        String token = signed(claims().build(), KNOWN);
        var _ = logIn(token);
        for (String other : List.of("otto", "anna")) {
            Turn turn = mechanism
                    .begin()
                    .next(ByteString.copyFromUtf8(
                            "n,a=%s,\u0001host=x\u0001auth=Bearer %s\u0001\u0001".formatted(other, token)));
            assertEquals(other.equals("anna"), turn instanceof Turn.Accepted, turn.toString());
        }
    }

    /** An issuer that changes its keys, or was away when this broker started, keeps nobody out for good. */
    @Test
    void aKeyThatIsNewIsLookedFor() throws Exception {
        issuer.keys = List.of();
        IssuerKeys late = keys();
        SaslMechanism waiting = new BearerMechanism(new BearerRules(Set.of(), "", "sub", 30), late, () -> NOW);
        ByteString hello = message(signed(claims().build(), NEXT));
        assertInstanceOf(Turn.Postponed.class, waiting.begin().next(hello));
        issuer.keys = List.of(KNOWN, NEXT);
        Turn turn = waiting.begin().next(hello);
        while (turn instanceof Turn.Postponed) {
            Thread.sleep(5);
            turn = waiting.begin().next(hello);
        }
        assertInstanceOf(Turn.Accepted.class, turn);
        assertInstanceOf(
                Turn.Challenge.class,
                waiting.begin().next(message(signed(claims().build(), key("made up")))),
                "strangers do not make it look again and again");
    }
}
