package io.odradek.http.console.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.CommandException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks whose credentials would go where. Nothing here opens a connection. */
final class RegistryConnectorTest {
    private static final String REMOTE = "https://registry.test";
    private static final String NEITHER = "neither";
    private static final Map<String, String> ANN =
            Map.of("sasl.jaas.config", "Module required username=\"ann\" password=\"a\";");
    private static final Map<String, String> SERVICE = Map.of("schema.registry.basic.auth.user.info", "service:s");

    private static @Nullable String sent(String url, String option, boolean signsIn, Map<String, String> operators) {
        Map<String, String> client = new HashMap<>(operators);
        client.putAll(ANN);
        String header = new RegistryConnector(Map.of(RegistryConnector.URL, url, option, "true"), () -> signsIn)
                .settings(client)
                .authorization();
        return header == null
                ? null
                : new String(Base64.getDecoder().decode(header.substring("Basic ".length())), UTF_8);
    }

    @Test
    void thisClustersRegistryGetsTheUsersOwnCredentials() {
        assertEquals("ann:a", sent("http://192.0.2.1:8081", RegistryConnector.OWN, true, SERVICE));
        assertEquals("ann:a", sent(REMOTE, RegistryConnector.FORWARD, true, SERVICE));
        assertEquals("ann:a", sent("http://localhost:1", RegistryConnector.FORWARD, true, Map.of()));
        var token = Map.of("sasl.jaas.config", "Module required token=\"a.b.c\";");
        var own =
                new RegistryConnector(Map.of(RegistryConnector.URL, REMOTE, RegistryConnector.OWN, "true"), () -> true);
        assertEquals("Bearer a.b.c", own.settings(token).authorization());
    }

    @Test
    void anotherRegistryGetsOnlyTheOperatorsCredentials() {
        assertNull(sent(REMOTE, NEITHER, true, Map.of()));
        assertNull(sent(REMOTE, NEITHER, true, Map.of("basic.auth.credentials.source", "sasl_inherit")));
        assertEquals("service:s", sent(REMOTE, NEITHER, true, SERVICE));
    }

    @Test
    void withoutSignInTheConsolesOwnIdentityIsUsed() {
        assertEquals("ann:a", sent(REMOTE, RegistryConnector.OWN, false, Map.of()));
        assertEquals("service:s", sent(REMOTE, RegistryConnector.OWN, false, SERVICE));
    }

    @Test
    void aSignedInUserCannotChangeSchemasUnderTheOperatorsIdentity() {
        var shared = new RegistryConnector(Map.of(), () -> true);
        assertEquals(
                403, assertThrows(HttpError.class, shared::requireOwnIdentity).status());
        new RegistryConnector(Map.of(RegistryConnector.FORWARD, "true"), () -> true).requireOwnIdentity();
        new RegistryConnector(Map.of(), () -> false).requireOwnIdentity();
    }

    @Test
    void unsafeUrlsAreRefused() {
        assertThrows(
                CommandException.class,
                () -> sent(REMOTE + ",http://localhost.test", RegistryConnector.FORWARD, true, Map.of()));
        assertThrows(CommandException.class, () -> sent("https://a:b@registry.test", NEITHER, true, Map.of()));
    }

    @Test
    void theRegistrysRefusalDoesNotEndTheSession() {
        var error = new RegistryConnector(Map.of(RegistryConnector.URL, REMOTE), () -> true)
                .error(new SchemaClientException(SchemaClientException.Kind.UNAUTHENTICATED, "no"));
        assertEquals(502, error.status());
        assertTrue(String.valueOf(error.getMessage()).contains("forward.credentials=true"), error::getMessage);
    }
}
