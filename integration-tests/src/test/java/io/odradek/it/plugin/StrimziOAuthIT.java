package io.odradek.it.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.mirror.MirrorOfTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Strimzi's OAuth validator and principal builder, unmodified from Maven Central, on {@code CLASSPATH}. */
@ExtendWith(LogTails.class)
@SideBySide
final class StrimziOAuthIT {
    private static final Path JARS = Path.of("strimzi-oauth/target/libs").toAbsolutePath();
    private static final String MODULE = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    private static final String ISSUER = "https://issuer.test";

    private final int port = Ports.free();

    @Test
    void strimziValidatesTokensAndNamesThePrincipal(@TempDir Path directory) throws Exception {
        assertTrue(Files.isDirectory(JARS), JARS + " is missing: build with mvn -DskipTests package");
        RSAKey key = newKey();
        HttpServer jwks = publish(key);
        try (var cluster = ProcessCluster.start(spec(jwks.getAddress().getPort()))) {
            createTopic(token(key, ISSUER, "anna"), "by-anna");
            assertEquals(Set.of("by-anna"), cluster.admin().listTopics().names().get());

            assertInstanceOf(TopicAuthorizationException.class, failureOf(token(key, ISSUER, "otto")));
            assertInstanceOf(SaslAuthenticationException.class, failureOf(token(newKey(), ISSUER, "anna")));
            assertInstanceOf(SaslAuthenticationException.class, failureOf(token(key, "https://other.test", "anna")));
            mirrorWithLoginPlugin(cluster, token(key, ISSUER, "anna"), directory);
        } finally {
            jwks.stop(0);
        }
    }

    private void mirrorWithLoginPlugin(ProcessCluster source, String token, Path directory) throws Exception {
        Path classes = Path.of(FixedToken.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (var copy = ProcessCluster.start(ClusterSpec.combined("strimzi-mirror", 1)
                .withEnvironment("CLASSPATH", classes.toString())
                .with("mirror.login.allowed.classes", FixedToken.class.getName()))) {
            var mirror = new MirrorOfTopic(source, copy, "by-anna");
            mirror.start(directory, """
                    bootstrap.servers=127.0.0.1:%d
                    security.protocol=SASL_PLAINTEXT
                    sasl.mechanism=OAUTHBEARER
                    sasl.login.callback.handler.class=%s
                    sasl.jaas.config=%s required token="%s";
                    """.formatted(port, FixedToken.class.getName(), MODULE, token));
            mirror.writeAndAwaitCopy();
        }
    }

    private ClusterSpec spec(int jwksPort) {
        String oauth = ",OAUTH://127.0.0.1:" + port;
        return ClusterSpec.combined("strimzi", 1)
                .withEnvironment("CLASSPATH", JARS + "/*")
                .with("listeners", "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller}" + oauth)
                .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port}" + oauth)
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OAUTH:SASL_PLAINTEXT")
                .with("listener.name.oauth.sasl.enabled.mechanisms", "OAUTHBEARER")
                .with(
                        "listener.name.oauth.oauthbearer.sasl.server.callback.handler.class",
                        "io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler")
                .with(
                        "listener.name.oauth.oauthbearer.sasl.jaas.config",
                        "%s required unsecuredLoginStringClaim_sub=\"unused\" oauth.jwks.endpoint.uri=\"http://127.0.0.1:%d/keys\" oauth.valid.issuer.uri=\"%s\" oauth.username.claim=\"preferred_username\";"
                                .formatted(MODULE, jwksPort, ISSUER))
                .with("principal.builder.class", "io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:anna");
    }

    private static RSAKey newKey() throws JOSEException {
        return new RSAKeyGenerator(2048).keyID("one").keyUse(KeyUse.SIGNATURE).generate();
    }

    private static HttpServer publish(RSAKey key) throws IOException {
        byte[] body = new JWKSet(key).toString().getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/keys", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    /** The subject differs from the user name, so only Strimzi's handler finds the right principal. */
    private static String token(RSAKey key, String issuer, String user) throws JOSEException {
        var jwt = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                new JWTClaimsSet.Builder()
                        .subject("4711")
                        .issuer(issuer)
                        .claim("typ", "Bearer")
                        .claim("preferred_username", user)
                        .claim("exp", Instant.now().getEpochSecond() + 600)
                        .build());
        jwt.sign(new RSASSASigner(key));
        return jwt.serialize();
    }

    private @Nullable Throwable failureOf(String token) {
        return assertThrows(ExecutionException.class, () -> createTopic(token, "refused"))
                .getCause();
    }

    private void createTopic(String token, String topic) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                FixedToken.class,
                "sasl.jaas.config",
                "%s required token=\"%s\";".formatted(MODULE, token)))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
    }

    /** Logs the client in with the JAAS option {@code token}. */
    public static final class FixedToken implements AuthenticateCallbackHandler {
        private String value = "";

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {
            value = String.valueOf(jaas.getFirst().getOptions().get("token"));
        }

        @Override
        public void handle(Callback[] callbacks) {
            long now = System.currentTimeMillis();
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    wanted.token(new Token(value, Set.of(), now + 600_000, "client", now));
                }
            }
        }

        @Override
        public void close() {}

        private record Token(String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
                implements OAuthBearerToken {}
    }
}
