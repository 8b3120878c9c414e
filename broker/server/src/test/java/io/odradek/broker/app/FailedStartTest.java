package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.app.startup.StartupException;
import io.odradek.testing.FreePort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FailedStartTest {
    /** The controller's listener opens first, then the broker's, and the metrics' last. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aNodeReleasesWhatItHasOpenedBeforeAPortThatIsTaken(int taken, @TempDir Path directory) throws Exception {
        int[] ports = {FreePort.next(), FreePort.next(), FreePort.next()};
        TestNode.format(directory, TestNode.CLUSTER_ID, 1);
        Map<String, String> properties = TestNode.properties(directory, ports[0]);
        properties.put("listeners", "CONTROLLER://127.0.0.1:%d,PLAINTEXT://127.0.0.1:%d".formatted(ports[0], ports[1]));
        properties.put("metrics.listener", "127.0.0.1:" + ports[2]);
        try (var _ = new ServerSocket(ports[taken], 1, InetAddress.getLoopbackAddress())) {
            var refusal = assertThrows(StartupException.class, () -> TestNode.start(properties));
            assertTrue(refusal.toString().contains(String.valueOf(ports[taken])), refusal::toString);
        }
        TestNode.start(properties).close();
    }
}
