package io.odradek.http.proxy.codec;

import static io.odradek.common.http.Operation.READ;
import static io.odradek.common.http.Operation.WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Peer;
import io.odradek.common.http.Permission;
import io.odradek.common.http.RequestSummary;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.HttpLimits;
import io.odradek.http.server.JettyServer;
import io.odradek.http.server.ListenerConfig;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.http.server.Router;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.SchemaLimits;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.format.builtin.SchemaFormats;
import io.odradek.schemas.format.framing.RecordFrame;
import io.odradek.schemas.format.framing.RecordPart;
import io.odradek.schemas.format.framing.SchemaId;
import io.odradek.schemas.format.framing.SubjectNameStrategy;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.log.InMemorySchemaLog;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistrySettings;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the resolver and the decoder within a request, whose caller has only the permissions that a test grants. */
final class SubjectPermissionsTest {
    @FunctionalInterface
    private interface Action {
        String run(Exchange exchange) throws InvalidPayloadException;
    }

    private final SchemaRegistry registry = SchemaRegistry.start(
            new InMemorySchemaLog(), type -> SchemaFormats.of(type, SchemaLimits.DEFAULT), RegistrySettings.DEFAULT);
    private final RegisteredSchema integer =
            registry.register("t-value", SchemaRequest.of(SchemaContent.of("AVRO", "\"int\"")), false);
    private final Codecs codecs = new Codecs(() -> registry);
    private final Security security = new Security();
    private final JettyServer server;
    private volatile Action action = _ -> "";

    SubjectPermissionsTest() throws IOException {
        Route route = Route.of("test", "GET", "/", new Access.Authenticated()).to(exchange -> {
            try {
                return Reply.text(action.run(exchange));
            } catch (HttpError e) {
                return Reply.text(e.code() + " " + e.getMessage());
            } catch (InvalidPayloadException e) {
                return Reply.text("invalid: " + e.getMessage());
            }
        });
        var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
        server = JettyServer.start(
                new ListenerConfig("test", address, null, HttpLimits.DEFAULT, Set.of(), Set.of()),
                new Router(List.of(route), "application/json"),
                security,
                security);
    }

    @AfterEach
    void stop() {
        server.close();
        registry.close();
    }

    @Test
    void usingAVersionNeedsReadOrWriteOnItsSubject() throws IOException {
        for (Action use : List.of(resolve(1, null), resolve(null, null), resolve(null, "\"int\""))) {
            security.allow(READ, "other");
            assertTrue(call(use).startsWith("40301"));
            security.allow(READ, "t-value");
            assertEquals("id 1", call(use));
            security.allow(WRITE, "t-value");
            assertEquals("id 1", call(use));
        }
        assertEquals(List.of(), security.changes);
    }

    @Test
    void addingAVersionNeedsWriteAndIsAudited() throws IOException {
        security.allow(READ, "t-value");
        assertTrue(call(resolve(null, "\"long\"")).startsWith("40301"));
        assertEquals(List.of(1), registry.versions("t-value", DeletedFilter.of(false, false)));
        security.allow(WRITE, "t-value");
        assertEquals("id 2", call(resolve(null, "\"long\"")));
        assertEquals(List.of("t-value: registered version 2 with id 2"), security.changes);
    }

    @Test
    void anIdOfAnotherSubjectIsRefused() throws IOException {
        registry.register("secret", SchemaRequest.of(SchemaContent.of("AVRO", "\"string\"")), false);
        security.allow(WRITE, "t-value");
        assertEquals("42207 Schema 2 is not registered under 't-value'.", call(resolve(2, null)));
    }

    @Test
    void decodingNeedsReadInBothFramings() throws IOException {
        Headers header = new RecordHeaders()
                .add(
                        RecordPart.VALUE.headerName(),
                        RecordFrame.header(new SchemaId.Guid(integer.guid()), SchemaType.AVRO, MessagePath.FIRST));
        for (Action decode : List.of(
                decode(EmbeddedFormat.AVRO, new RecordHeaders(), 0, 0, 0, 0, 1, 14),
                decode(EmbeddedFormat.AVRO, header, 14))) {
            security.allow(WRITE, "t-value");
            String denial = call(decode);
            assertTrue(denial.startsWith("40301"), denial);
            assertFalse(denial.contains("t-value"), denial);
            security.allow(READ, "t-value");
            assertEquals("7", call(decode));
        }
        assertEquals(
                "invalid: schema 9 is not in the registry",
                call(decode(EmbeddedFormat.AVRO, new RecordHeaders(), 0, 0, 0, 0, 9, 14)));
    }

    @Test
    void aRecordCannotAddFieldsToTheResponse() throws IOException {
        Headers none = new RecordHeaders();
        assertEquals(
                "[1.10]",
                call(decode(EmbeddedFormat.JSON, none, "[\n1.10]".chars().toArray())));
        assertTrue(call(decode(EmbeddedFormat.JSON, none, "1,\"a\":2".chars().toArray()))
                .startsWith("invalid"));
        assertTrue(call(decode(EmbeddedFormat.JSON, none)).startsWith("invalid"));
        assertEquals("\"\\\"\\n\"", call(decode(EmbeddedFormat.STRING, none, '"', '\n')));
        assertTrue(call(decode(EmbeddedFormat.STRING, none, 0xff)).startsWith("invalid"));
        assertEquals("\"/w==\"", call(decode(EmbeddedFormat.BINARY, none, 0xff)));
    }

    private Action resolve(@Nullable Integer id, @Nullable String text) {
        var selector = new SchemaSelector(
                RecordPart.VALUE, SchemaType.AVRO, null, SubjectNameStrategy.TOPIC_NAME, id, null, text);
        return exchange -> "id "
                + codecs.resolver(exchange, "t").resolve(selector).registered().id();
    }

    private Action decode(EmbeddedFormat format, Headers headers, int... values) {
        byte[] data = new byte[values.length];
        for (int i = 0; i < data.length; i++) {
            data[i] = (byte) values[i];
        }
        return exchange ->
                new String(codecs.decoder(exchange).toJson(format, "t", RecordPart.VALUE, data, headers, 100), UTF_8);
    }

    private String call(Action next) throws IOException {
        action = next;
        var connection =
                URI.create("http://127.0.0.1:" + server.port() + "/").toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(30_000);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static final class Security implements Authenticator, AccessControl {
        final List<String> changes = new CopyOnWriteArrayList<>();
        private volatile @Nullable Permission granted;

        void allow(Operation operation, String subject) {
            granted = Permission.onSubject(operation, subject);
        }

        @Override
        public Caller authenticate(Credentials credentials, Peer peer) {
            return () -> "User:alice";
        }

        @Override
        public List<String> challenges() {
            return List.of();
        }

        @Override
        public boolean acceptsAnonymous() {
            return true;
        }

        @Override
        public boolean authorize(Caller caller, Permission permission, String route) {
            return isVisible(caller, permission);
        }

        @Override
        public boolean isVisible(Caller caller, Permission permission) {
            return permission.equals(granted);
        }

        @Override
        public void changed(Caller caller, String route, String subject, String change) {
            changes.add(subject + ": " + change);
        }

        @Override
        public Duration throttleTime(Caller caller) {
            return Duration.ZERO;
        }

        @Override
        public void completed(Caller caller, RequestSummary request) {}
    }
}
