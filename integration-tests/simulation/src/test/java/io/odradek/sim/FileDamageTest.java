package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.sim.node.BugHooks;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The matrix of {@link DamageCase}s. A seed selects a case; {@code -Dodradek.effort=23} runs all of them, and {@code
 * -Ddamage.only=REGEX} skips those with other names.
 */
@VirtualTime
final class FileDamageTest {
    private static final List<DamageCase> CASES = DamageCase.all();

    /** A prime, so that consecutive seeds spread over the matrix and visit every case before they repeat one. */
    private static final int STRIDE = 587;

    @Test
    void noDamagedFileCostsARecord() {
        List<String> failures = Seeds.stream(Math.ceilDiv(CASES.size(), 23))
                .filter(seed -> caseOf(seed).toString().matches(".*(" + System.getProperty("damage.only", "") + ").*"))
                .boxed()
                .flatMap(FileDamageTest::failure)
                .toList();
        assertEquals("", String.join("\n", failures));
    }

    private static DamageCase caseOf(long seed) {
        return CASES.get(Math.floorMod(seed * STRIDE, CASES.size()));
    }

    private static Stream<String> failure(long seed) {
        try {
            caseOf(seed).run(seed, BugHooks.NONE);
            return Stream.empty();
        } catch (RuntimeException | AssertionError e) {
            return Stream.of("./test integration-tests/simulation FileDamageTest -Dodradek.seed=%d: %s: %s; cause: %s"
                    .formatted(seed, caseOf(seed), e, e.getCause()));
        }
    }
}
