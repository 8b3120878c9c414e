package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.context.Witnesses.Testimony;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WitnessesTest {
    private final Witnesses witnesses = new Witnesses();

    /** Their ids count from 0, and each rack has 20. */
    private static List<BrokerImage> brokers(int count) {
        return IntStream.range(0, count)
                .mapToObj(id ->
                        new BrokerImage(id, 1, new UUID(0, id), List.of(), "r" + id / 20, false, false, List.of()))
                .toList();
    }

    private List<Integer> witnessesOf(int probed) {
        return IntStream.range(0, 100)
                .filter(id -> witnesses.tasksOf(id).contains(probed))
                .boxed()
                .toList();
    }

    @Test
    void eachAbsentBrokerHasThreeWitnessesInDifferentRacks() {
        List<Integer> absent = IntStream.range(60, 100).boxed().toList();
        witnesses.assign(brokers(60), absent, List.of());
        for (int id : absent) {
            assertEquals(
                    List.of(0, 1, 2),
                    witnessesOf(id).stream().map(witness -> witness / 20).toList());
        }
    }

    @Test
    void onlyTheResultsOfCurrentWitnessesCount() {
        witnesses.assign(brokers(2), List.of(9), List.of());
        witnesses.receive(5, Map.of(9, true));
        assertEquals(Testimony.NONE, witnesses.about(9));
        witnesses.receive(0, Map.of(9, false));
        assertEquals(Testimony.DISPUTED, witnesses.about(9));
        witnesses.assign(brokers(1), List.of(9), List.of());
        assertEquals(Testimony.UNREACHABLE, witnesses.about(9));
        witnesses.receive(0, Map.of(9, true));
        assertTrue(witnesses.vouchFor(9));

        witnesses.assign(brokers(1), List.of(), List.of());
        witnesses.assign(brokers(1), List.of(9), List.of());
        assertEquals(Testimony.NONE, witnesses.about(9));
    }

    /** Its refusal may count only once a witness has confirmed it. */
    @Test
    void aNewControllerAsksAboutABrokerThatRefusesConnections() {
        var harness = new ControllerHarness(Map.of());
        for (int id = 1; id <= 3; id++) {
            harness.join(id, "");
        }
        harness.takeover();
        harness.join(1, "");
        BrokerSessionTracker sessions = harness.state.sessions();
        sessions.onRefused(2, Cause.UNKNOWN, harness.nowMs);
        sessions.onRefused(3, Cause.UNKNOWN, harness.nowMs);
        sessions.assignWitnesses(harness.image(), Set.of(), harness.nowMs);
        assertEquals(List.of(3), sessions.witnesses().tasksOf(1));
    }

    @Test
    void aNewcomerIsInDoubtUntilEveryWitnessHasReachedIt() {
        witnesses.assign(brokers(3), List.of(), List.of(0));
        witnesses.receive(1, Map.of(0, true));
        witnesses.receive(2, Map.of(0, false));
        assertEquals(Set.of(), witnesses.assign(brokers(3), List.of(), List.of(0)));
        assertTrue(witnesses.isInDoubt(0));
        assertEquals(List.of(2), witnessesOf(0));
        witnesses.receive(2, Map.of(0, true));
        assertEquals(Set.of(0), witnesses.assign(brokers(3), List.of(), List.of(0)));
        assertFalse(witnesses.isInDoubt(0));
    }

    @Test
    void manyNewcomersTakeTurnsAndAnUnreachableOneHoldsUpNone() {
        List<Integer> all = IntStream.range(0, 100).boxed().toList();
        witnesses.assign(brokers(100), List.of(), all);
        assertEquals(List.of(0, 1, 2), witnesses.tasksOf(50));
        assertTrue(witnesses.isInDoubt(99));
        witnesses.receive(50, Map.of(1, false));
        witnesses.assign(brokers(100), List.of(), all);
        assertEquals(List.of(0, 1, 2, 3), witnesses.tasksOf(50));
    }
}
