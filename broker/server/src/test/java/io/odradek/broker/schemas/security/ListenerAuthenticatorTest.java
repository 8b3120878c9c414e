package io.odradek.broker.schemas.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.sasl.DelegationTokenCredentials;
import io.odradek.broker.sasl.LoginSettings;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.sasl.PluginMechanism;
import io.odradek.broker.sasl.SaslMechanism;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.broker.sasl.ScramMechanism;
import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentity;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.LoginThrottle;
import io.odradek.common.http.Peer;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.wire.plugin.PluginPrincipal;
import io.odradek.wire.plugin.PrincipalBuilderPlugin;
import io.odradek.wire.plugin.SaslIdentity;
import io.odradek.wire.plugin.SaslServerPlugin.Step;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ListenerAuthenticatorTest {
    private static final String HOME = "10.0.0.1";
    private static final long CACHE_MS = 5_000;
    private static final String REFUSED = "401";
    private static final String THROTTLED = "503";

    private final Random random = new Random(1);
    private final TokenSecret secret = TokenSecret.of("secret").orElseThrow();

    /** The expiry of each of anna's bearer tokens, as a callback handler reports it. */
    private final Map<String, Long> bearerTokens = new HashMap<>();

    private AccessImage access = AccessImage.EMPTY;
    private long nowMs = 1_000_000;
    private final InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
    private boolean caughtUp = true;
    private int pluginCalls;
    private String bearerUser = "anna";
    private KafkaListener listener = listener(null);
    private ListenerAuthenticator authenticator = authenticator();

    @Test
    void basicCredentialsAreTriedWithEveryMechanism() {
        setPassword(ScramHash.SHA_512, "anna", "pä:ss");
        setPassword(ScramHash.SHA_256, "o,t=to", "other");
        assertEquals("User:anna", login(HOME, "anna", "pä:ss"));
        assertEquals("User:o,t=to", login(HOME, "o,t=to", "other"));
        assertEquals("User:paul", login(HOME, "paul", "plain"));
        for (String password : List.of("other", "", "pä:ss\0", "pä:ss ")) {
            assertEquals(REFUSED, login(HOME, "anna", password));
        }
        assertEquals(REFUSED, login(HOME, "", "plain"));
        assertEquals(REFUSED, login(HOME, new Credentials.None()));
        assertEquals(REFUSED, login(HOME, "ANONYMOUS", "plain"));
    }

    @Test
    void aChangedPasswordStopsWorkingAtOnceAlsoForOpenRequests() throws AuthenticationException {
        setPassword(ScramHash.SHA_512, "anna", "old");
        Caller open = caller(new Credentials.Basic("anna", "old"));
        assertEquals(REFUSED, login(HOME, "anna", "new"));
        assertTrue(open.isValid());
        setPassword(ScramHash.SHA_512, "anna", "new");
        assertFalse(open.isValid());
        assertEquals(REFUSED, login(HOME, "anna", "old"));
        assertEquals("User:anna", login(HOME, "anna", "new"));
        access = AccessImage.EMPTY;
        assertEquals(REFUSED, login(HOME, "anna", "new"));
    }

    @Test
    void aDelegationTokenActsAsItsOwnerUntilItExpires() throws AuthenticationException {
        Principal anna = new Principal(Principal.USER, "anna");
        var token = new DelegationToken(anna, anna, List.of(), nowMs, nowMs + 9_000, nowMs + 1_000);
        access = new AccessImage(
                access.quotas(),
                access.credentials(),
                access.acls(),
                access.tokens().plus("id", token));
        String hmac = Base64.getEncoder().encodeToString(secret.hmac("id").toByteArray());
        Caller open = caller(new Credentials.Basic("id", hmac));
        assertEquals("User:anna", open.principal());
        assertTrue(String.valueOf(identities(Map.of()).of(open).settings().get("sasl.jaas.config"))
                .endsWith(" tokenauth=\"true\";"));
        assertEquals(REFUSED, login(HOME, "id", "wrong"));
        nowMs += 1_001;
        assertFalse(open.isValid());
        assertEquals(REFUSED, login(HOME, "id", hmac));
    }

    @Test
    void aPluginIsAskedAgainWhenTheCacheEntryOrTheTokenExpires() throws AuthenticationException {
        bearerTokens.putAll(Map.of("short", nowMs + 100, "long", Long.MAX_VALUE));
        Caller open = caller(new Credentials.Bearer("long"));
        assertEquals("User:anna", login(HOME, new Credentials.Bearer("long")));
        assertEquals(1, pluginCalls);
        assertEquals("User:anna", login(HOME, new Credentials.Bearer("short")));
        nowMs += 100;
        assertEquals(REFUSED, login(HOME, new Credentials.Bearer("short")));
        bearerTokens.clear();
        assertTrue(open.isValid());
        nowMs += CACHE_MS;
        assertFalse(open.isValid());
    }

    @Test
    void thePrincipalBuilderDecidesForEachAddress() {
        listener = listener((address, _, sasl) -> address.getHostAddress().equals(HOME) && sasl != null
                ? CompletableFuture.completedFuture(new PluginPrincipal("Team", sasl.authorizationId(), null))
                : CompletableFuture.failedFuture(new IllegalStateException("unknown network")));
        authenticator = authenticator();
        assertEquals("Team:paul", login(HOME, "paul", "plain"));
        assertEquals(REFUSED, login("10.0.0.2", "paul", "plain"));
    }

    @Test
    void nobodyIsAdmittedBeforeTheMetadataIsCurrent() {
        caughtUp = false;
        assertEquals(THROTTLED, login(HOME, "paul", "plain"));
    }

    @Test
    void guessesAreLimitedEvenAgainstTheCacheAndLockOutNobodyElse() {
        assertEquals("User:paul", login(HOME, "paul", "plain"));
        for (int i = 0; i < LoginThrottle.PER_USER.burst(); i++) {
            assertEquals(REFUSED, login(HOME, "paul", "guess " + i));
        }
        assertEquals(THROTTLED, login(HOME, "paul", "another guess"));
        assertEquals(THROTTLED, login(HOME, "paul", "plain"));
        assertEquals("User:paul", login("10.0.0.2", "paul", "plain"));
        assertEquals("User:pia", login(HOME, "pia", "plain"));
        nowMs += 3_000;
        assertEquals("User:paul", login(HOME, "paul", "plain"));
    }

    @Test
    void aClientThatRepeatsAnOldPasswordDoesNotBlockItsNeighbours() {
        for (int i = 0; i < 200; i++) {
            assertEquals(REFUSED, login(HOME, "paul", "old"));
        }
        assertEquals("User:paul", login(HOME, "paul", "plain"));
    }

    @Test
    void aThrottledNetworkKeepsItsKnownUsers() {
        assertEquals("User:paul", login("2001:db8::1", "paul", "plain"));
        nowMs += CACHE_MS;
        for (int i = 0; i < LoginThrottle.PER_ADDRESS.burst(); i++) {
            assertEquals(REFUSED, login("2001:db8::" + i, new Credentials.Bearer("guess")));
        }
        assertEquals(THROTTLED, login("2001:db8::1", "pia", "plain"));
        assertEquals("User:paul", login("2001:db8::1", "paul", "plain"));
        assertEquals("User:pia", login("2001:db8:1::1", "pia", "plain"));
    }

    @Test
    void clientsAreSharedOnlyByCallersWithTheSameCredentials() throws AuthenticationException {
        setPassword(ScramHash.SHA_512, "anna", "a\"\\\n${x}");
        ProxyIdentities identities = identities(Map.of());
        ClientIdentity anna = identities.of(caller(new Credentials.Basic("anna", "a\"\\\n${x}")));
        ClientIdentity paul = identities.of(caller(new Credentials.Basic("paul", "plain")));
        assertEquals(
                paul.key(),
                identities.of(caller(new Credentials.Basic("paul", "plain"))).key());
        assertNotEquals(
                paul.key(),
                identities.of(caller(new Credentials.Basic("pia", "plain"))).key());
        assertEquals(
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"anna\""
                        + " password=\"a\\042\\134\\012\\044{x}\";",
                anna.settings().get("sasl.jaas.config"));
        // Only SCRAM users are the same on every listener.
        assertEquals("inside:1", anna.settings().get("bootstrap.servers"));
        assertEquals("outside:1", paul.settings().get("bootstrap.servers"));
        assertTrue(identities.actsAsCaller());

        ProxyIdentities service = identities(Map.of("sasl.jaas.config", "own"));
        assertEquals(
                "own",
                service.of(caller(new Credentials.Basic("paul", "plain")))
                        .settings()
                        .get("sasl.jaas.config"));
        assertFalse(service.actsAsCaller());
    }

    @Test
    void aRefreshedTokenReachesExistingClientsUnlessTheirsHasExpired() throws AuthenticationException {
        bearerTokens.putAll(Map.of("one", nowMs + 1_000, "two", nowMs + 2_000, "three", nowMs + 9_000));
        ProxyIdentities identities = identities(Map.of());
        ClientIdentity first = identities.of(caller(new Credentials.Bearer("one")));
        assertEquals(
                first.key(),
                identities.of(caller(new Credentials.Bearer("two"))).key());
        assertEquals(
                first.key(),
                identities.of(caller(new Credentials.Bearer("one"))).key());
        nowMs += 1_500;
        assertEquals(Optional.of("two"), first.bearerToken());
        assertTrue(first.isValid());
        nowMs += 1_000;
        assertFalse(first.isValid());
        assertNotEquals(
                first.key(),
                identities.of(caller(new Credentials.Bearer("three"))).key());
    }

    @Test
    void anEvictedBearerIdentityLastsAsLongAsItsTokenAndItsOwnerGetsANewOne() throws AuthenticationException {
        ProxyIdentities identities = identities(Map.of());
        bearerTokens.put("first", nowMs + 1_000);
        Caller anna = caller(new Credentials.Bearer("first"));
        ClientIdentity evicted = identities.of(anna);
        for (int i = 0; i < 10_000; i++) {
            bearerUser = "user" + i;
            bearerTokens.put(bearerUser, Long.MAX_VALUE);
            var _ = identities.of(caller(new Credentials.Bearer(bearerUser)));
        }
        bearerUser = "anna";
        assertNotEquals(evicted.key(), identities.of(anna).key());
        assertTrue(evicted.isValid());
        nowMs += 1_000;
        assertFalse(evicted.isValid());
    }

    @Test
    void aLoginThatWasEvictedFromTheCacheIsVerifiedAgain() {
        for (int i = 0; i <= 10_000; i++) {
            bearerTokens.put("token" + i, Long.MAX_VALUE);
            assertEquals("User:anna", login(HOME, new Credentials.Bearer("token" + i)));
        }
        pluginCalls = 0;
        assertEquals("User:anna", login(HOME, new Credentials.Bearer("token10000")));
        assertEquals(0, pluginCalls);
        assertEquals("User:anna", login(HOME, new Credentials.Bearer("token0")));
        assertEquals(1, pluginCalls);
    }

    @Test
    @Timeout(60)
    void loginsBeyondTheConcurrentLimitWaitAndThenSucceed() throws InterruptedException {
        bearerTokens.put("long", Long.MAX_VALUE);
        var verifying = new AtomicInteger();
        var principal = new CompletableFuture<PluginPrincipal>();
        listener = listener((_, _, _) -> {
            verifying.incrementAndGet();
            return CompletableFuture.completedFuture(principal.join());
        });
        authenticator = authenticator();
        List<String> results = new CopyOnWriteArrayList<>();
        List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String address = "10.0.1." + i;
            Thread caller = Thread.ofPlatform()
                    .daemon()
                    .start(() -> results.add(login(address, new Credentials.Bearer("long"))));
            callers.add(caller);
            while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
                caller.join(1);
            }
        }
        int concurrent = verifying.get();
        principal.complete(new PluginPrincipal("User", "anna", null));
        for (Thread caller : callers) {
            caller.join();
        }

        assertEquals(4, concurrent);
        assertEquals(Collections.nCopies(40, "User:anna"), results);
    }

    private String login(String address, String user, String password) {
        return login(address, new Credentials.Basic(user, password));
    }

    /** The principal, or the status of the refusal. */
    private String login(String address, Credentials credentials) {
        try {
            return authenticator.authenticate(credentials, peer(address)).principal();
        } catch (AuthenticationException e) {
            return e.retryAfter().isPositive() ? THROTTLED : REFUSED;
        }
    }

    private Caller caller(Credentials credentials) throws AuthenticationException {
        return authenticator.authenticate(credentials, peer(HOME));
    }

    private static Peer peer(String address) {
        return new Peer(new InetSocketAddress(InetAddress.ofLiteral(address), 1), null);
    }

    private void setPassword(ScramHash hash, String user, String password) {
        var credential =
                new ScramLogin(hash, user, password, random).credential().orElseThrow();
        access = new AccessImage(
                access.quotas(),
                access.credentials().plus(hash.user(user), credential),
                access.acls(),
                access.tokens());
    }

    private ProxyIdentities identities(Map<String, String> overrides) {
        var inside = new KafkaListener("INSIDE", "SASL_PLAINTEXT", "inside:1", listener.logins(), null);
        return new ProxyIdentities(
                new ProxyIdentities.Targets(listener, inside, true), new ProxyClientSettings(overrides), clock, random);
    }

    private ListenerAuthenticator authenticator() {
        return new ListenerAuthenticator(
                HttpService.REGISTRY,
                new CredentialVerifier(listener, () -> access, clock, random),
                CACHE_MS,
                new LoginThrottle(() -> nowMs * 1_000_000),
                () -> caughtUp);
    }

    private KafkaListener listener(@Nullable PrincipalBuilderPlugin builder) {
        var tokens = new DelegationTokenCredentials(secret, () -> access.tokens(), () -> nowMs, random);
        List<SaslMechanism> mechanisms = List.of(
                new ScramMechanism(ScramHash.SHA_256, () -> access.credentials(), tokens, random),
                new ScramMechanism(ScramHash.SHA_512, () -> access.credentials(), tokens, random),
                new PlainMechanism(Map.of("paul", "plain", "pia", "plain", "ANONYMOUS", "plain")),
                new PluginMechanism(
                        "OAUTHBEARER", () -> message -> CompletableFuture.completedFuture(checkBearerToken(message))));
        return new KafkaListener(
                "OUTSIDE", "SASL_PLAINTEXT", "outside:1", new LoginSettings(mechanisms, builder, 0, 1024), null);
    }

    private Step checkBearerToken(byte[] message) {
        pluginCalls++;
        Long expiryMs = bearerTokens.get(new String(message, UTF_8).replaceAll(".*Bearer (\\w+).*", "$1"));
        return expiryMs == null
                ? new Step.Refused("unknown token", "")
                : new Step.Accepted(
                        ByteBuffer.allocate(0), new SaslIdentity("OAUTHBEARER", bearerUser), expiryMs, false);
    }
}
