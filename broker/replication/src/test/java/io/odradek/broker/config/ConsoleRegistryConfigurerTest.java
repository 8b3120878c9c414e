package io.odradek.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.config.ConsoleRegistryConfigurer.OwnListener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ConsoleRegistryConfigurerTest {
    private static final BrokerConfig DEFAULTS = BrokerConfig.of(Map.of());

    private static OwnListener boundTo(String address) {
        return new OwnListener(new InetSocketAddress(InetAddress.ofLiteral(address), 8081), null);
    }

    @Test
    void theOwnListenerIsReachedWhereItIsBound() {
        Map.of("0.0.0.0", "127.0.0.1", "::", "127.0.0.1", "192.0.2.1", "192.0.2.1", "::1", "[0:0:0:0:0:0:0:1]")
                .forEach((bound, host) -> assertEquals(
                        Map.of("schema.registry.url", "http://" + host + ":8081", "schema.registry.own", "true"),
                        new ConsoleRegistryConfigurer(DEFAULTS, boundTo(bound)).options()));
        assertEquals(Map.of(), new ConsoleRegistryConfigurer(DEFAULTS, null).options());
    }

    @Test
    void aConfiguredUrlIsNeverTakenForTheOwnListener() {
        var config = BrokerConfig.of(Map.of("console.schema.registry.url", " https://registry.test\r"));
        assertEquals(
                Map.of("schema.registry.url", "https://registry.test", "schema.registry.forward.credentials", "false"),
                new ConsoleRegistryConfigurer(config, boundTo("127.0.0.1")).options());
    }
}
