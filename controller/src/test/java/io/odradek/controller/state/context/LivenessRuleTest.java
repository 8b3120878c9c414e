package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.state.context.LivenessRule.Contact;
import io.odradek.controller.state.context.LivenessRule.Evidence;
import io.odradek.controller.state.context.Witnesses.Testimony;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LivenessRuleTest {
    private static final BrokerSessionTimeouts TIMEOUTS = new BrokerSessionTimeouts(9_000, 1_500);

    /** Each letter is a broker's rack. A capital one is missed, as the next three columns say. After a slash come fenced ones. */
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
        "aaaBB/a,   OVERDUE,      1500,  UNREACHABLE, true,  hand over",
        "aaaBB/a,   OVERDUE,      1500,  UNREACHABLE, false, dead",
        "aaaBB/b,   OVERDUE,      1500,  UNREACHABLE, true,  dead",
        "aaabB/a,   OVERDUE,      1500,  UNREACHABLE, true,  dead",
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
        check(racks, contact, silentMs, testimony, false, canHandOver, expected);
    }

    @ParameterizedTest
    @CsvSource({
        "aBC, DISCONNECTED, 100,  NONE,     true,  wait",
        "aBC, DISCONNECTED, 100,  DISPUTED, true,  dead",
        "aBC, DISCONNECTED, 100,  REACHED,  true,  wait",
        "aBC, OVERDUE,      1500, REACHED,  true,  hand over",
        "aBC, OVERDUE,      9000, REACHED,  false, wait",
        "ABC, OVERDUE,      1500, NONE,     true,  hand over",
        "ABC, OVERDUE,      1500, NONE,     false, dead"
    })
    void severalRefusalsNeedAWitnessOrAnotherController(
            String racks, Contact contact, long silentMs, Testimony testimony, boolean canHandOver, String expected) {
        check(racks, contact, silentMs, testimony, true, canHandOver, expected);
    }

    private static void check(
            String racks,
            Contact contact,
            long silentMs,
            Testimony testimony,
            boolean refused,
            boolean canHandOver,
            String expected) {
        int slash = (racks + "/").indexOf('/');
        Set<String> incomplete = slash < racks.length() ? Set.of(racks.substring(slash + 1)) : Set.of();
        IntFunction<String> rackOf = id -> racks.substring(id, id + 1).toLowerCase(Locale.ROOT);
        List<Evidence> brokers = IntStream.range(0, slash)
                .mapToObj(id -> Character.isUpperCase(racks.charAt(id))
                        ? new Evidence(id, rackOf.apply(id), contact, TIMEOUTS, silentMs, testimony, refused)
                        : new Evidence(id, rackOf.apply(id), Contact.RESPONSIVE, TIMEOUTS, 0, Testimony.NONE, false))
                .toList();
        List<Integer> missed =
                brokers.stream().filter(Evidence::isAbsent).map(Evidence::id).toList();
        long witnessedMs = missed.size() == brokers.size() ? 0 : Long.MAX_VALUE;
        long majorityMs = LivenessRule.hasLostMost(brokers) ? 0 : Long.MAX_VALUE;

        LivenessRule.Verdict verdict =
                new LivenessRule(brokers, incomplete, witnessedMs, majorityMs).decide(() -> canHandOver);

        assertEquals(expected.equals("dead") ? missed : List.of(), List.copyOf(verdict.dead()));
        assertEquals(expected.equals("hand over") ? missed : List.of(), List.copyOf(verdict.handOverFor()));
    }
}
