package io.odradek.broker.app;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.odradek.broker.support.TokenSigner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A JWKS and a token endpoint on loopback, under a certificate that the JDK does not trust. Its client is broker:secret. */
final class IdentityProvider implements AutoCloseable {
    static final int TOKEN_SECONDS = 4;

    final AtomicInteger issued = new AtomicInteger();
    private final TokenSigner signer = TokenSigner.edwards("Ed25519");
    private final Path certificate;
    private final HttpsServer server;

    IdentityProvider(Path directory) throws Exception {
        SelfSignedStore own = SelfSignedStore.in(directory);
        certificate = own.certificate();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own.store(), SelfSignedStore.PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/keys", call -> reply(call, 200, "{\"keys\":[" + signer.jwk("'kid':'k'") + "]}"));
        server.createContext("/token", this::grant);
        server.start();
    }

    private void grant(HttpExchange call) throws IOException {
        String form = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String expected =
                "Basic " + Base64.getEncoder().encodeToString("broker:secret".getBytes(StandardCharsets.UTF_8));
        if (Objects.equals(call.getRequestHeaders().getFirst("Authorization"), expected)
                && form.equals("grant_type=client_credentials&scope=cluster")) {
            issued.incrementAndGet();
            reply(call, 200, "{\"access_token\":\"" + token("broker", "kafka", "idp", TOKEN_SECONDS) + "\"}");
        } else {
            reply(call, 401, "{\"error\":\"invalid_client\"}");
        }
    }

    private static void reply(HttpExchange call, int status, String json) throws IOException {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        try (call) {
            call.sendResponseHeaders(status, bytes.length);
            call.getResponseBody().write(bytes);
        }
    }

    String token(String user, String audience, String issuer, int seconds) {
        long now = Instant.now().getEpochSecond();
        return signer.sign(
                "{'alg':'EdDSA','kid':'k'}",
                "{'sub':'%s','aud':'%s','iss':'%s','iat':%d,'exp':%d}"
                        .formatted(user, audience, issuer, now, now + seconds));
    }

    String url(String path) {
        return "https://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    Path certificate() {
        return certificate;
    }

    /** The JAAS options that trust its certificate. */
    String trust() {
        return "ssl.truststore.type=PEM ssl.truststore.location=\"" + certificate + "\"";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
