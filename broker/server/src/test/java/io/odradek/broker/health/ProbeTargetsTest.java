package io.odradek.broker.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProbeTargetsTest {
    private static final List<Integer> ALL = IntStream.range(0, 100).boxed().toList();

    /** 100 brokers, in racks of 40, 40 and 20. */
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.apply(
            1,
            1,
            ALL.stream()
                    .map(id -> ImageRecords.broker(
                            new BrokerImage(id, 1, new UUID(1, id), List.of(), "r" + id / 40, false, false, List.of())))
                    .toList());

    @Test
    void aHealthyClusterProbesNothing() {
        assertEquals(List.of(), ProbeTargets.forLinks(IMAGE, 5, List.of(), List.of(), false));
    }

    @Test
    void aBrokerProbesAFewPeersOfEveryRackHoweverManyAreSuspect() {
        for (int self : ALL) {
            List<Integer> targets = ProbeTargets.forLinks(IMAGE, self, ALL.subList(40, 80), ALL, true);
            assertTrue(targets.size() <= 2 * ProbeTargets.LINKS_MAX && !targets.contains(self), targets::toString);
            assertEquals(3, targets.stream().map(id -> id / 40).distinct().count());
        }
    }

    @Test
    void anUnreachablePeerStaysATarget() {
        assertTrue(ProbeTargets.forLinks(IMAGE, 5, List.of(77), ALL, false).contains(77));
    }

    @Test
    void aBrokerWithoutAControllerAsksAllPeersInTurnUntilOneHasOne() {
        assertEquals(
                99,
                IntStream.range(0, 33)
                        .mapToObj(round -> ProbeTargets.toAsk(IMAGE, 5, round, _ -> false))
                        .flatMap(List::stream)
                        .distinct()
                        .count());
        assertEquals(3, ProbeTargets.toAsk(IMAGE, 5, 1, _ -> false).size());
        assertEquals(List.of(77), ProbeTargets.toAsk(IMAGE, 5, 1, id -> id == 77));
    }
}
