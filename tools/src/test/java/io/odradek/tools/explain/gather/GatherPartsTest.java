package io.odradek.tools.explain.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Gap;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Series;
import io.odradek.tools.explain.facts.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.Test;

final class GatherPartsTest {

    @Test
    void whatIsStillOpenIsAskedAgainAndWhatStaysOpenIsAGap() {
        Asking asking = new Asking(Duration.ofMillis(30));
        List<Set<Integer>> asked = new ArrayList<>();
        Map<Integer, String> answers = asking.each("numbers", Set.of(1, 2, 9), (keys, _) -> {
            asked.add(Set.copyOf(keys));
            return key -> key == asked.size()
                    ? KafkaFuture.completedFuture("yes")
                    : new org.apache.kafka.common.internals.KafkaFutureImpl<>();
        });
        assertEquals(List.of(Set.of(1, 2, 9), Set.of(2, 9), Set.of(9)), asked);
        assertEquals(Map.of(1, "yes", 2, "yes"), answers);
        assertEquals(List.of(new Gap("numbers", "no answer within 30 ms", false)), asking.gaps());
    }

    @Test
    void aScrapeKeepsKnownSeriesAndSkipsOverlongLines() throws IOException {
        String name = Series.Kind.THROTTLE_SECONDS.metric();
        String page = "# HELP x\nother 1\n" + name + "{user=\"" + "x".repeat(9_000) + "\"} 1\n" + name
                + "{user=\"\",client_id=\"a\\\"} b\"} 1.5E1\n";
        assertEquals(
                Map.of(new Series(Series.Kind.THROTTLE_SECONDS, Map.of("user", "", "client_id", "a\"} b")), 15.0),
                Scrape.read(new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void theLoopbackOfAnotherMachineIsNotScraped() {
        assertEquals(Optional.empty(), metricsOfRemote("localhost:9404"));
        assertEquals(Optional.of(new Address("b1", 9404)), metricsOfRemote("0.0.0.0:9404"));
        assertEquals(Optional.of(new Address("b1", 9404)), metricsOfRemote(":9404"));
    }

    private static Optional<Address> metricsOfRemote(String listener) {
        return new Broker(
                        1,
                        new Address("b1", 9092),
                        false,
                        Reach.ANSWERS,
                        new Settings(Map.of("metrics.listener", listener), Set.of()))
                .metrics();
    }
}
