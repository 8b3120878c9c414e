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
                false);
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
