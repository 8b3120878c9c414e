package io.odradek.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.BrokerImage;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OwnClientTest {
    private static final OwnClient.Door OPEN = door("OPEN", 1, "PLAINTEXT");
    private static final OwnClient.Door SEALED = door("SEALED", 2, "SASL_SSL", "PLAIN", "OAUTHBEARER", "SCRAM-SHA-512");

    private static OwnClient.Door door(String name, int port, String protocol, String... mechanisms) {
        return new OwnClient.Door(new BrokerImage.Endpoint(name, "here", port, protocol), List.of(mechanisms));
    }

    private static OwnClient client(Map<String, String> given, boolean wantsPassword, OwnClient.Door... doors) {
        var config =
                BrokerConfig.of(Map.of("ssl.truststore.location", "/signer.pem", "ssl.keystore.location", "/own.pem"));
        return OwnClient.of(config, "OPEN", List.of(doors), given, wantsPassword);
    }

    @Test
    void usersSignInWhereAListenerChecksPasswords() {
        OwnClient client = client(Map.of(), true, OPEN, SEALED);
        assertTrue(client.needsPassword());
        assertEquals(List.of("SCRAM-SHA-512", "PLAIN"), client.mechanisms());
        assertEquals("here:2", client.settings().get("bootstrap.servers"));
        assertEquals("/signer.pem", client.settings().get("ssl.truststore.location"));
        assertFalse(client.settings().containsValue("/own.pem"));
    }

    @Test
    void nobodySignsInWhereNoPasswordWouldBeChecked() {
        assertFalse(client(Map.of(), true, OPEN).needsPassword());
        assertFalse(client(Map.of(), true, door("TOKENS", 3, "SASL_SSL", "OAUTHBEARER"))
                .needsPassword());
        assertFalse(client(Map.of("security.protocol", "plaintext"), true, OPEN, SEALED)
                .needsPassword());
        assertFalse(
                client(Map.of("security.protocol", "PLAINTEXT"), true, SEALED).needsPassword());
        assertFalse(client(Map.of("sasl.jaas.config", "his own"), true, SEALED).needsPassword());
    }

    @Test
    void theBalancerGoesWhereItsSettingsFit() {
        assertEquals(
                "here:1",
                client(Map.of(), false, SEALED, door("OUTSIDE", 4, "PLAINTEXT"), OPEN)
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

    private static OwnClient ofController(BrokerImage... brokers) {
        return OwnClient.ofController(BrokerConfig.of(Map.of()), List.of(brokers), Map.of())
                .orElseThrow();
    }

    @Test
    void aControllerTriesFencedBrokersLast() {
        OwnClient client = ofController(broker(1, true, "PLAINTEXT"), broker(2, false, "PLAINTEXT"));
        assertEquals("b2:1,b1:1", client.servers());
        assertFalse(client.needsPassword());
        assertTrue(client.isLike(ofController(broker(3, false, "PLAINTEXT"))));
        assertFalse(client.isLike(ofController(broker(2, false, "SASL_SSL"))));
    }

    @Test
    void anOutageDoesNotTurnAControllersSignInOff() {
        OwnClient client = ofController(broker(1, true, "PLAINTEXT", "SASL_SSL"), broker(2, false, "PLAINTEXT"));
        assertTrue(client.needsPassword());
        assertEquals("b1:1", client.servers());
    }
}
