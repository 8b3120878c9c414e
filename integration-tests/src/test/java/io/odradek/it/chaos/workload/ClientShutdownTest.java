package io.odradek.it.chaos.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.history.Partition;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ClientShutdownTest {
    private static final String NAME = "forsaken";

    /** Without interrupts they take at least four minutes. */
    @Test
    @Timeout(value = 50, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void clientsOfAnUnresponsiveClusterAreInterrupted() throws Exception {
        try (var silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Map<String, Object> settings = Map.of("bootstrap.servers", "localhost:" + silent.getLocalPort());
            var recorder = new HistoryRecorder();
            var partitions = List.of(new Partition("spool", 0), new Partition("spool", 1));
            var producer = new PacedProducer(NAME + "-producer", settings, partitions, 25, recorder);
            var copier =
                    new TransactionalCopier(NAME + "-copier", settings, new CopyJob("spool", "copies", 2), recorder);
            var churn = new TopicChurn(NAME + "-churn", settings, recorder);
            while (churn.topicCount() == 0) {
                Thread.sleep(10);
            }

            assertFalse(ClientShutdown.end(
                    () -> {
                        producer.close();
                        copier.close();
                        churn.close();
                    },
                    Duration.ofMillis(200)));

            assertEquals(
                    List.of(),
                    Thread.getAllStackTraces().keySet().stream()
                            .map(Thread::getName)
                            .filter(name -> name.startsWith(NAME))
                            .toList());
        }
    }

    @Test
    void timelyShutdownReturnsTrue() throws InterruptedException {
        assertTrue(ClientShutdown.end(() -> {}, Duration.ofMinutes(1)));
    }
}
