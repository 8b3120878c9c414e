package io.odradek.tools.explain.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.MetricSeries;
import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.state.ConfigView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

final class GatherPartsTest {

    @Test
    void pendingCallsAreRetriedAndTimeoutsAreRecorded() {
        HedgedAdminCalls calls = new HedgedAdminCalls(Duration.ofMillis(30));
        List<Set<Integer>> requested = new ArrayList<>();
        Map<Integer, String> results = calls.each("numbers", Set.of(1, 2, 9), (keys, _) -> {
            requested.add(Set.copyOf(keys));
            return key -> key == requested.size()
                    ? KafkaFuture.completedFuture("yes")
                    : new org.apache.kafka.common.internals.KafkaFutureImpl<>();
        });
        assertEquals(List.of(Set.of(1, 2, 9), Set.of(2, 9), Set.of(9)), requested);
        assertEquals(Map.of(1, "yes", 2, "yes"), results);
        assertEquals(List.of(new MissingFact("numbers", "no response within 30 ms", false)), calls.gaps());
    }

    @Test
    void aScrapeKeepsKnownSeriesAndSkipsOverlongLines() throws IOException {
        String name = MetricSeries.Kind.THROTTLE_SECONDS.metric();
        String page = "# HELP x\nother 1\n" + name + "{user=\"" + "x".repeat(9_000) + "\"} 1\n" + name
                + "{user=\"\",client_id=\"a\\\"} b\"} 1.5E1\n";
        assertEquals(
                Map.of(
                        new MetricSeries(MetricSeries.Kind.THROTTLE_SECONDS, Map.of("user", "", "client_id", "a\"} b")),
                        15.0),
                MetricsScraper.read(new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void anAuditIsAwaitedForAsLongAsPartitionsFinish() throws ExecutionException, InterruptedException {
        Iterator<Integer> finishing = List.of(2, 1, 0).iterator();
        BucketAudit.await(_ -> finishing.next(), Duration.ZERO);
        assertFalse(finishing.hasNext());

        Iterator<Integer> stalling = List.of(2, 2, 0).iterator();
        var failure =
                assertThrows(TimeoutException.class, () -> BucketAudit.await(_ -> stalling.next(), Duration.ZERO));
        assertTrue(String.valueOf(failure.getMessage()).startsWith("2 partitions are not audited"));
    }

    @Test
    void theLoopbackOfAnotherMachineIsNotScraped() {
        assertEquals(Optional.empty(), metricsOfRemote("localhost:9404"));
        assertEquals(Optional.of(new NodeAddress("b1", 9404)), metricsOfRemote("0.0.0.0:9404"));
        assertEquals(Optional.of(new NodeAddress("b1", 9404)), metricsOfRemote(":9404"));
    }

    private static Optional<NodeAddress> metricsOfRemote(String listener) {
        return new BrokerFacts(
                        1,
                        new NodeAddress("b1", 9092),
                        false,
                        Reachability.ANSWERS,
                        new ConfigView(Map.of("metrics.listener", listener), Set.of()),
                        "")
                .metrics();
    }
}
