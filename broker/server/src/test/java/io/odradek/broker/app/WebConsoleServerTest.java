package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.sasl.config.InternalClientConfig;
import io.odradek.common.http.ConsoleHost;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WebConsoleServerTest {
    private static ConsoleHost.Listener listener(String host, String... mechanisms) throws IOException {
        return WebConsoleServer.listener(
                Optional.of(new InternalClientConfig(Map.of(), List.of(mechanisms))),
                InetAddress.ofLiteral(host),
                false,
                false);
    }

    private static ConsoleHost.Listener wildcard(String protocol, boolean allowsOpen, String... mechanisms)
            throws IOException {
        var client = new InternalClientConfig(Map.of("security.protocol", protocol), List.of(mechanisms));
        return WebConsoleServer.listener(Optional.of(client), InetAddress.ofLiteral("0.0.0.0"), false, allowsOpen);
    }

    @Test
    void onlyAPlaintextConsoleCanBeAllowedBeyondLoopbackWithoutSignIn() throws IOException {
        assertEquals(List.of(), wildcard("PLAINTEXT", true).signIn());
        assertEquals(List.of("PLAIN"), wildcard("SASL_SSL", true, "PLAIN").signIn());
        assertThrows(IOException.class, () -> wildcard("PLAINTEXT", false));
        assertThrows(IOException.class, () -> wildcard("SSL", true));
        assertThrows(IOException.class, () -> wildcard("SASL_SSL", true));
    }

    @Test
    void nonLoopbackConsoleIsUnavailableWhileBrokersRequireNoPassword() throws IOException {
        assertEquals(List.of("PLAIN"), listener("0.0.0.0", "PLAIN").signIn());
        assertEquals(List.of(), listener("127.0.0.1").signIn());
        assertTrue(assertThrows(IOException.class, () -> listener("0.0.0.0"))
                .toString()
                .contains("open to unauthenticated users"));
    }
}
