package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.press;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.nimbusds.jose.util.Base64URL;
import io.odradek.http.console.http.RequestParams;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/** Tests the console's OIDC sign-in behind a reverse proxy, against a provider on loopback. */
@ExtendWith(LogTails.class)
@SuppressWarnings("NullAway.Init") // JUnit starts the cluster.
@SideBySide
final class OidcSignInIT {
    private static final long LIFETIME_MS = LoopbackIdentityProvider.LIFETIME_SECONDS * 1000L;
    private static final String USER_CLAIM = "sasl.oauthbearer.sub.claim.name";

    @AutoClose
    private static LoopbackIdentityProvider provider;

    @AutoClose
    private static PrefixProxy proxy;

    @AutoClose
    private static ConsoleCluster cluster;

    private final AtomicLong nowMs = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        provider = new LoopbackIdentityProvider();
        proxy = new PrefixProxy();
        cluster = ConsoleCluster.start(
                "console-oidc",
                1,
                "128m",
                spec -> withOidc(spec)
                        .withoutJvmReuse()
                        .with("sasl.enabled.mechanisms", "PLAIN,OAUTHBEARER")
                        .with("sasl.oauthbearer.jwks.endpoint.url", provider.issuer() + "/keys")
                        .with("sasl.oauthbearer.expected.issuer", provider.issuer())
                        .with("sasl.oauthbearer.expected.audience", LoopbackIdentityProvider.AUDIENCE)
                        .with("listener.name.named." + USER_CLAIM, "preferred_username"));
        proxy.forwardTo(cluster.url());
        cluster.nodes().createTopic("hers", 1, 1, Map.of());
        cluster.nodes().createTopic("his", 1, 1, Map.of());
        var read = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "hers", PatternType.LITERAL),
                new AccessControlEntry("User:anna", "*", AclOperation.READ, AclPermissionType.ALLOW));
        cluster.nodes().admin().createAcls(List.of(read)).all().get();
        try (var producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>("hers", "for Anna")).get();
        }
    }

    private static ClusterSpec withOidc(ClusterSpec spec) {
        return spec.with("console.oidc.issuer.url", provider.issuer() + "/")
                .with("console.oidc.client.id", LoopbackIdentityProvider.CLIENT_ID)
                .with("console.oidc.client.secret", LoopbackIdentityProvider.CLIENT_SECRET)
                .with("console.oidc.redirect.url", proxy.url());
    }

    @AfterEach
    void reset() throws Exception {
        provider.reset();
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    /** Starts a sign-in and visits the provider; returns the parameters of its redirect. */
    private static RequestParams authorize(ConsoleHttpClient browser) throws Exception {
        var location =
                URI.create(String.valueOf(browser.json("POST sign-in-start").get("location")));
        try (var http = HttpClient.newHttpClient()) {
            var response = http.send(HttpRequest.newBuilder(location).build(), HttpResponse.BodyHandlers.discarding());
            return new RequestParams(
                    URI.create(response.headers().firstValue("Location").orElseThrow())
                            .getRawQuery());
        }
    }

    private static HttpResponse<String> signIn(ConsoleHttpClient browser) throws Exception {
        RequestParams response = authorize(browser);
        return browser.send("POST sign-in", "code", response.exact("code"), "state", response.exact("state"));
    }

    private static void assertRefused(String reason, ConsoleHttpClient browser, HttpResponse<String> response)
            throws Exception {
        assertEquals(401, response.statusCode(), reason + ": " + response.body());
        assertTrue(response.body().contains(reason), reason + ": " + response.body());
        assertEquals(401, browser.status("GET topics"), reason);
    }

    @Test
    void aBrowserSignsInReturnsToItsPageAndSignsOut() {
        try (var chromium = new Chromium()) {
            Page page = chromium.open(cluster.url());
            assertThat(page.locator("main")).containsText("Sign in at " + proxy.url());
            String messages = proxy.url() + "#/topic?topic=hers&tab=messages";
            page.navigate(messages);
            provider.accessClaims = Map.of("aud", "another-service");
            press(page, "Sign in with single sign-on");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("The cluster rejected");
            Chromium.screenshot(page, "oidc-sign-in");
            provider.reset();
            press(page, "Sign in with single sign-on");
            assertThat(page.locator("td.value")).hasText("for Anna");
            assertThat(page.locator(".who")).containsText("anna on node");
            assertThat(page).hasURL(messages);
            int refreshTokens = provider.refreshTokens.size();
            press(page, "Sign out");
            assertThat(page.locator("h1")).hasText("Sign in");
            assertEquals(1, provider.signOuts.get());
            assertEquals(refreshTokens - 1, provider.refreshTokens.size(), "the refresh token is revoked");
        }
    }

    @Test
    void aclsAndTheAuditLogSeeTheUserAndNoSecretIsShown() throws Exception {
        var anna = new ConsoleHttpClient(proxy.url());
        assertEquals(
                401, anna.signIn(ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD).statusCode());
        assertEquals(200, signIn(anna).statusCode());
        assertEquals(List.of("hers"), anna.column("name", "GET topics"));
        assertEquals(403, anna.status("POST messages", "topic", "his"));
        assertEquals(
                403, anna.status("GET message/download", "topic", "his", "partition", 0, "offset", 0, "part", "key"));
        assertEquals(403, anna.status("POST topics", "topic", "more"));
        Await.until(
                "audit lines with the user",
                ConsoleCluster.DEADLINE,
                () -> logs().contains("\"anna\" signed in") && logs().matches("(?s).*User:anna[^\n]*his.*"));
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        var configs = requireNonNull(cluster.nodes()
                .admin()
                .describeConfigs(List.of(broker))
                .all()
                .get()
                .get(broker));
        assertEquals(
                LoopbackIdentityProvider.CLIENT_ID,
                configs.get("console.oidc.client.id").value());
        assertNull(configs.get("console.oidc.client.secret").value());
        String shown = logs() + configs;
        assertFalse(shown.contains(LoopbackIdentityProvider.CLIENT_SECRET));
        assertTrue(provider.issuedTokens.stream().noneMatch(shown::contains));
    }

    private static String logs() throws IOException {
        var text = new StringBuilder();
        var node = cluster.nodes().node(1);
        try (var files = Files.walk(requireNonNull(node.logFile().getParent()))) {
            for (Path file :
                    files.filter(f -> f.toString().matches(".*\\D\\.(log|out)")).toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    private static Executable refuses(String reason, Runnable fault) {
        return () -> {
            provider.reset();
            fault.run();
            var browser = new ConsoleHttpClient(proxy.url());
            assertRefused(reason, browser, signIn(browser));
        };
    }

    @Test
    void invalidTokensOpenNoSession() {
        long past = Instant.now().getEpochSecond() - 600;
        String unsigned = Base64URL.encode("{\"alg\":\"none\"}").toString();
        assertAll(
                refuses("nonce", () -> provider.idClaims = Map.of("nonce", "another")),
                refuses("JWT iss", () -> provider.idClaims = Map.of("iss", provider.issuer() + "2")),
                refuses("JWT aud", () -> provider.idClaims = Map.of("aud", "another-client")),
                refuses("azp", () -> provider.idClaims = Map.of("aud", List.of("console", "other"), "azp", "other")),
                refuses("Expired", () -> provider.idClaims = Map.of("exp", past)),
                refuses("signature", () -> provider.idToken = token -> token.replaceFirst(".{20}$", "A".repeat(20))),
                refuses("before use time", () -> provider.idClaims = Map.of("nbf", past + 7200)),
                refuses("Unsecured", () -> provider.idToken = token -> unsigned + "." + token.split("\\.")[1] + "."),
                refuses("has none", () -> provider.idToken = _ -> ""),
                refuses("already expired", () -> provider.accessClaims = Map.of("exp", past)),
                refuses("cluster rejected", () -> provider.accessClaims = Map.of("iss", "https://other.test")),
                refuses("cluster rejected", () -> provider.accessClaims = Map.of("aud", "another-service")));
    }

    @Test
    void aResponseCountsOnlyInTheBrowserThatStartedTheSignIn() throws Exception {
        var first = new ConsoleHttpClient(proxy.url());
        var second = new ConsoleHttpClient(proxy.url());
        RequestParams response = authorize(first);
        String code = response.exact("code");
        String state = response.exact("state");
        assertRefused("state", second, second.send("POST sign-in", "code", code, "state", state));
        String ownState = authorize(second).exact("state");
        assertRefused("state", second, second.send("POST sign-in", "code", code, "state", state));
        assertRefused("state", first, first.send("POST sign-in", "code", code));
        // PKCE: the code belongs to another verifier.
        assertRefused("invalid_grant", second, second.send("POST sign-in", "code", code, "state", ownState));
        assertRefused("access_denied", first, first.send("POST sign-in", "error", "access_denied", "state", state));
        state = authorize(first).exact("state");
        assertRefused("issuer", first, first.send("POST sign-in", "code", code, "state", state, "iss", "other"));
    }

    /** Runs a console in this process, to control its clock and settings. */
    private ConsoleHttpClient localConsole(Map<String, String> overrides) throws IOException {
        Map<String, String> options = new HashMap<>(Map.of(
                "oidc.issuer.url",
                provider.issuer(),
                "oidc.client.id",
                LoopbackIdentityProvider.CLIENT_ID,
                "oidc.client.secret",
                LoopbackIdentityProvider.CLIENT_SECRET,
                "oidc.redirect.url",
                "https://kafka.example.test/"));
        options.putAll(overrides);
        var console = LocalConsole.start(
                Map.of(
                        "bootstrap.servers",
                        cluster.sasl(),
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        USER_CLAIM,
                        "preferred_username"),
                "OAUTHBEARER",
                options,
                nowMs::get);
        opened.add(console);
        return new ConsoleHttpClient(console.url());
    }

    @Test
    void sessionIsRefreshedSurvivesAnOutageAndEndsWithItsGrant() throws Exception {
        var anna = localConsole(Map.of());
        signIn(anna)
                .headers()
                .allValues("Set-Cookie")
                .forEach(cookie -> assertTrue(cookie.endsWith("; HttpOnly; SameSite=Strict; Secure"), cookie));
        int refreshes = provider.refreshes.get();
        for (int i = 1; i <= 2; i++) {
            nowMs.addAndGet(LIFETIME_MS);
            assertEquals(List.of("0"), anna.column("offset", "POST messages", "topic", "hers"));
            assertEquals(200, anna.status("GET topics"));
            assertEquals(refreshes + i, provider.refreshes.get());
        }
        provider.available = false;
        nowMs.addAndGet(LIFETIME_MS - 20_000);
        assertEquals(200, anna.status("GET topics"));
        nowMs.addAndGet(20_000);
        assertEquals(502, anna.status("GET topics"));
        provider.available = true;
        nowMs.addAndGet(10_000);
        assertEquals(200, anna.status("GET topics"));
        provider.refreshTokens.clear();
        nowMs.addAndGet(LIFETIME_MS);
        assertRefused("invalid_grant", anna, anna.send("GET topics"));
        assertNull(anna.json("GET session").get("user"));
    }

    @Test
    void sessionsAndSignInsExpire() throws Exception {
        var anna = localConsole(Map.of());
        provider.issuesRefreshTokens = false;
        assertEquals(200, signIn(anna).statusCode());
        nowMs.addAndGet(LIFETIME_MS);
        assertRefused("has expired", anna, anna.send("GET topics"));

        provider.reset();
        assertEquals(200, signIn(anna).statusCode());
        provider.accessClaims = Map.of("preferred_username", "admin");
        nowMs.addAndGet(LIFETIME_MS);
        assertRefused("another user", anna, anna.send("GET topics"));

        RequestParams late = authorize(anna);
        nowMs.addAndGet(10 * 60_000);
        assertRefused(
                "10 minutes",
                anna,
                anna.send("POST sign-in", "code", late.exact("code"), "state", late.exact("state")));
    }

    @Test
    void aWrongSecretOrIssuerIsNamed() throws Exception {
        var wrongSecret = localConsole(Map.of("oidc.client.secret", "wrong"));
        assertRefused("console.oidc.client.secret", wrongSecret, signIn(wrongSecret));
        // The same server under a name that its discovery document does not confirm.
        var response = localConsole(Map.of("oidc.issuer.url", provider.issuer().replace("http:", "HTTP:")))
                .send("POST sign-in-start");
        assertEquals(502, response.statusCode());
        assertTrue(response.body().contains("it names the issuer"), response.body());
    }

    @Test
    void aNodeWithoutATokenListenerRefusesToStart() {
        var spec = withOidc(ClusterSpec.combined("console-oidc-refused", 1)).with("console.listener", "127.0.0.1:0");
        var nodes = ProcessCluster.formatted(spec, Distribution.underTest());
        try {
            nodes.node(1).start();
            assertEquals(1, nodes.node(1).waitForExit(ConsoleCluster.DEADLINE));
            String log = nodes.node(1).logTail();
            assertTrue(log.contains("console.oidc.issuer.url cannot be enforced") && log.contains("OAUTHBEARER"), log);
        } finally {
            nodes.end();
        }
    }
}
