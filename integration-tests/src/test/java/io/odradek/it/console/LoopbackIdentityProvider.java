package io.odradek.it.console;

import static io.odradek.tools.cli.Json.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.odradek.http.console.http.RequestParams;
import io.odradek.tools.cli.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An OpenID Connect provider that signs in {@link #user} without asking. It checks the client secret, the redirect URI
 * and PKCE, and accepts each code and refresh token once. Its address is another site than the console's 127.0.0.1, so
 * that browsers apply their cross-site cookie rules.
 */
final class LoopbackIdentityProvider implements AutoCloseable {
    static final String CLIENT_ID = "console";
    static final String CLIENT_SECRET = "s3cret:with&marks";
    static final String AUDIENCE = "odradek";
    static final int LIFETIME_SECONDS = 300;

    private record Grant(String user, RequestParams request) {}

    volatile String user = "anna";
    volatile Map<String, Object> idClaims = Map.of();
    volatile Map<String, Object> accessClaims = Map.of();
    volatile UnaryOperator<String> idToken = token -> token;
    volatile boolean issuesRefreshTokens = true;
    volatile boolean available = true;
    final Map<String, String> refreshTokens = new ConcurrentHashMap<>();
    final Set<String> issuedTokens = ConcurrentHashMap.newKeySet();
    final AtomicInteger refreshes = new AtomicInteger();
    final AtomicInteger signOuts = new AtomicInteger();

    private final Map<String, Grant> codes = new ConcurrentHashMap<>();
    private final RSAKey key;
    private final HttpServer server;

    LoopbackIdentityProvider() throws IOException, JOSEException {
        key = new RSAKeyGenerator(2048).keyID("one").generate();
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), 0), 0);
        server.createContext("/realm/", exchange -> {
            try (exchange) {
                serve(exchange);
            } catch (GeneralSecurityException | JOSEException e) {
                throw new IOException(e);
            }
        });
        server.start();
    }

    String issuer() {
        return "http://127.0.0.2:" + server.getAddress().getPort() + "/realm";
    }

    void reset() {
        user = "anna";
        idClaims = Map.of();
        accessClaims = Map.of();
        idToken = token -> token;
        issuesRefreshTokens = true;
        available = true;
    }

    private void serve(HttpExchange exchange) throws IOException, GeneralSecurityException, JOSEException {
        var params = new RequestParams(
                exchange.getRequestMethod().equals("GET")
                        ? Objects.toString(exchange.getRequestURI().getRawQuery(), "")
                        : new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        switch (available ? exchange.getRequestURI().getPath().substring("/realm/".length()) : "") {
            case ".well-known/openid-configuration" ->
                respond(
                        exchange,
                        200,
                        object(
                                "issuer", issuer(),
                                "ui_locales_supported",
                                        List.of("en_US"), // No language tag, as with some real providers.
                                "authorization_endpoint", issuer() + "/authorize?tenant=1",
                                "token_endpoint", issuer() + "/token",
                                "jwks_uri", issuer() + "/keys",
                                "revocation_endpoint", issuer() + "/revoke",
                                "end_session_endpoint", issuer() + "/logout"));
            case "keys" -> respond(exchange, 200, new JWKSet(key).toJSONObject());
            case "authorize" -> {
                String code = UUID.randomUUID().toString();
                codes.put(code, new Grant(user, params));
                redirect(exchange, params.exact("redirect_uri") + "?code=" + code + "&state=" + params.exact("state"));
            }
            case "token" -> token(exchange, params);
            case "revoke" -> {
                refreshTokens.remove(params.exact("token"));
                respond(exchange, 200, Map.of());
            }
            case "logout" -> {
                signOuts.addAndGet(issuedTokens.contains(params.exact("id_token_hint")) ? 1 : 0);
                redirect(exchange, params.exact("post_logout_redirect_uri"));
            }
            default -> respond(exchange, 503, Map.of());
        }
    }

    private void token(HttpExchange exchange, RequestParams form)
            throws IOException, GeneralSecurityException, JOSEException {
        String pair = CLIENT_ID + ":" + URLEncoder.encode(CLIENT_SECRET, UTF_8);
        if (!("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)))
                .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            respond(exchange, 401, Map.of("error", "invalid_client"));
            return;
        }
        String refreshed = refreshTokens.remove(form.exact("refresh_token"));
        Grant grant = codes.remove(form.exact("code"));
        if (refreshed != null) {
            refreshes.incrementAndGet();
            respond(exchange, 200, tokens(refreshed, null));
        } else if (grant != null && matches(grant.request, form)) {
            respond(exchange, 200, tokens(grant.user, grant.request.exact("nonce")));
        } else {
            respond(exchange, 400, Map.of("error", "invalid_grant"));
        }
    }

    private static boolean matches(RequestParams request, RequestParams form) throws GeneralSecurityException {
        byte[] digest = MessageDigest.getInstance("SHA-256")
                .digest(form.exact("code_verifier").getBytes(UTF_8));
        return request.exact("code_challenge_method").equals("S256")
                && request.exact("code_challenge")
                        .equals(Base64URL.encode(digest).toString())
                && request.exact("redirect_uri").equals(form.exact("redirect_uri"))
                && List.of(request.exact("scope").split(" ")).contains("openid");
    }

    private Object tokens(String name, @Nullable String nonce) throws JOSEException {
        var id = claims(name, CLIENT_ID);
        id.put("nonce", nonce);
        id.putAll(idClaims);
        var access = claims(name, AUDIENCE);
        access.put("preferred_username", name);
        access.putAll(accessClaims);
        var response =
                object("token_type", "Bearer", "expires_in", -1, "refresh_token", "", "scope", List.of("openid"));
        response.put("id_token", idToken.apply(sign(id)));
        response.put("access_token", sign(access));
        if (issuesRefreshTokens) {
            String refresh = UUID.randomUUID().toString();
            refreshTokens.put(refresh, name);
            issuedTokens.add(refresh);
            response.put("refresh_token", refresh);
        }
        return response;
    }

    private Map<String, @Nullable Object> claims(String name, String audience) {
        long now = Instant.now().getEpochSecond();
        return object(
                "iss",
                issuer(),
                "sub",
                "id-of-" + name,
                "aud",
                audience,
                "iat",
                now - 1000,
                "exp",
                now + LIFETIME_SECONDS,
                "jti",
                UUID.randomUUID());
    }

    private String sign(Object claims) throws JOSEException {
        var token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                new Payload(Json.write(claims)));
        token.sign(new RSASSASigner(key));
        issuedTokens.add(token.serialize());
        return token.serialize();
    }

    private static void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().set("Location", location);
        exchange.sendResponseHeaders(302, -1);
    }

    private static void respond(HttpExchange exchange, int status, Object json) throws IOException {
        byte[] body = Json.write(json).getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
