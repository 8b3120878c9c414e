package io.odradek.broker.sasl.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.BrokerImage;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class InternalClientConfigTest {
    private static final InternalClientConfig.ListenerInfo OPEN = listener("OPEN", 1, "PLAINTEXT");
    private static final InternalClientConfig.ListenerInfo SEALED =
            listener("SEALED", 2, "SASL_SSL", "PLAIN", "OAUTHBEARER", "SCRAM-SHA-512");

    private static InternalClientConfig.ListenerInfo listener(
            String name, int port, String protocol, String... mechanisms) {
        return new InternalClientConfig.ListenerInfo(
                new BrokerImage.Endpoint(name, "here", port, protocol), List.of(mechanisms));
    }

    private static InternalClientConfig client(
            Map<String, String> overrides, boolean wantsPassword, InternalClientConfig.ListenerInfo... doors) {
        var config =
                BrokerConfig.of(Map.of("ssl.truststore.location", "/signer.pem", "ssl.keystore.location", "/own.pem"));
        return InternalClientConfig.of(config, "OPEN", List.of(doors), overrides, wantsPassword);
    }

    @Test
    void usersSignInWhereAListenerChecksPasswords() {
        InternalClientConfig client = client(Map.of(), true, OPEN, SEALED);
        assertTrue(client.requiresSignIn());
        assertEquals(List.of("SCRAM-SHA-512", "PLAIN"), client.mechanisms());
        assertEquals("here:2", client.settings().get("bootstrap.servers"));
        assertEquals("/signer.pem", client.settings().get("ssl.truststore.location"));
        assertFalse(client.settings().containsValue("/own.pem"));
    }

    @Test
    void noSignInIfNoPasswordWouldBeChecked() {
        assertFalse(client(Map.of(), true, OPEN).requiresSignIn());
        assertFalse(client(Map.of(), true, listener("TOKENS", 3, "SASL_SSL", "OAUTHBEARER"))
                .requiresSignIn());
        assertFalse(client(Map.of("security.protocol", "plaintext"), true, OPEN, SEALED)
                .requiresSignIn());
        assertFalse(
                client(Map.of("security.protocol", "PLAINTEXT"), true, SEALED).requiresSignIn());
        assertFalse(client(Map.of("sasl.jaas.config", "his own"), true, SEALED).requiresSignIn());
    }

    @Test
    void balancerUsesTheListenerThatMatchesItsSettings() {
        assertEquals(
                "here:1",
                client(Map.of(), false, SEALED, listener("OUTSIDE", 4, "PLAINTEXT"), OPEN)
                        .settings()
                        .get("bootstrap.servers"));
        assertEquals(
                "here:2",
                client(Map.of("security.protocol", "SASL_SSL"), false, OPEN, SEALED)
                        .settings()
                        .get("bootstrap.servers"));
    }

    private static BrokerImage broker(int id, boolean fenced, String... protocols) {
        var endpoints = Stream.of(protocols)
                .map(protocol -> new BrokerImage.Endpoint(protocol, "b" + id, 1, protocol))
                .toList();
        return new BrokerImage(id, 0, new UUID(0, id), endpoints, "", fenced, false, List.of());
    }

    private static InternalClientConfig ofController(BrokerImage... brokers) {
        return InternalClientConfig.ofController(BrokerConfig.of(Map.of()), List.of(brokers), Map.of())
                .orElseThrow();
    }

    @Test
    void aControllerTriesFencedBrokersLast() {
        InternalClientConfig client = ofController(broker(1, true, "PLAINTEXT"), broker(2, false, "PLAINTEXT"));
        assertEquals("b2:1,b1:1", client.servers());
        assertFalse(client.requiresSignIn());
    }

    @Test
    void anOutageDoesNotTurnAControllersSignInOff() {
        InternalClientConfig client =
                ofController(broker(1, true, "PLAINTEXT", "SASL_SSL"), broker(2, false, "PLAINTEXT"));
        assertTrue(client.requiresSignIn());
        assertEquals("b1:1", client.servers());
    }
}
