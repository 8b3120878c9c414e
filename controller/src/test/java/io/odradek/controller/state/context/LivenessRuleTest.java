package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.state.context.LivenessRule.Contact;
import io.odradek.controller.state.context.LivenessRule.Evidence;
import io.odradek.controller.state.context.Witnesses.Testimony;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LivenessRuleTest {
    private static final BrokerSessionTimeouts TIMEOUTS = new BrokerSessionTimeouts(9_000, 1_500);

    /** Each letter is a broker's rack. A capital one is missed, as the next three columns say. */
    @ParameterizedTest
    @CsvSource({
        "abC,       GONE,         0,     NONE,        true,  dead",
        "ABC,       GONE,         0,     NONE,        true,  dead",
        "abC,       DISCONNECTED, 100,   NONE,        true,  wait",
        "abC,       DISCONNECTED, 100,   DISPUTED,    true,  wait",
        "abC,       DISCONNECTED, 100,   UNREACHABLE, true,  dead",
        "aBC,       DISCONNECTED, 100,   UNREACHABLE, true,  wait",
        "abC,       LATE,         1400,  UNREACHABLE, true,  wait",
        "abC,       OVERDUE,      1500,  NONE,        true,  dead",
        "abC,       OVERDUE,      1500,  DISPUTED,    true,  dead",
        "aaBB,      OVERDUE,      1500,  UNREACHABLE, true,  dead",
        "aBC,       OVERDUE,      1500,  NONE,        false, wait",
        "abC,       OVERDUE,      1500,  REACHED,     true,  hand over",
        "abC,       OVERDUE,      8900,  REACHED,     false, wait",
        "abC,       OVERDUE,      9000,  REACHED,     false, dead",
        "aaaBBBCCC, OVERDUE,      1500,  UNREACHABLE, true,  hand over",
        "aaaaBC,    OVERDUE,      1500,  UNREACHABLE, true,  hand over",
        "aaaBBBCCC, OVERDUE,      1500,  UNREACHABLE, false, dead",
        "aaaBBBCCC, OVERDUE,      60000, REACHED,     false, wait",
        "aaaBBBCCC, OVERDUE,      9000,  NONE,        false, dead",
        "ABC,       OVERDUE,      1500,  NONE,        true,  hand over",
        "ABC,       OVERDUE,      60000, NONE,        false, wait",
        "A,         OVERDUE,      1500,  NONE,        true,  hand over",
        "A,         OVERDUE,      9000,  NONE,        false, dead"
    })
    void decides(
            String racks, Contact contact, long silentMs, Testimony testimony, boolean canHandOver, String expected) {
        List<Evidence> brokers = IntStream.range(0, racks.length())
                .mapToObj(id -> Character.isUpperCase(racks.charAt(id))
                        ? new Evidence(id, racks.substring(id, id + 1), contact, TIMEOUTS, silentMs, testimony)
                        : new Evidence(
                                id, racks.substring(id, id + 1), Contact.RESPONSIVE, TIMEOUTS, 0, Testimony.NONE))
                .toList();
        List<Integer> missed =
                brokers.stream().filter(Evidence::isAbsent).map(Evidence::id).toList();
        long witnessedMs = missed.size() == brokers.size() ? 0 : Long.MAX_VALUE;
        long majorityMs = LivenessRule.hasLostMost(brokers) ? 0 : Long.MAX_VALUE;

        LivenessRule.Verdict verdict = new LivenessRule(brokers, witnessedMs, majorityMs).decide(() -> canHandOver);

        assertEquals(expected.equals("dead") ? missed : List.of(), List.copyOf(verdict.dead()));
        assertEquals(expected.equals("hand over") ? missed : List.of(), List.copyOf(verdict.handOverFor()));
    }
}
