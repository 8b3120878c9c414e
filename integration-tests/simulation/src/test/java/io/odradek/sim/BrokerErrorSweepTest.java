package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each file system call of each {@link SweptOperation} in turn, with each error, once and for a while. {@code
 * -Dodradek.effort=10} fails every call; less effort skips some.
 */
@VirtualTime
final class BrokerErrorSweepTest {
    private static final int A_WHILE = 12;
    private static final int STRIDE = Math.max(1, 100 / Effort.scale(10));

    @ParameterizedTest
    @EnumSource
    void noErrorCostsARecord(SweptOperation operation) {
        assertTrue(new ErrorCase(operation, Errno.EIO, 20, 1).run(), "the operation hardly uses the disk");
        List<String> failures = new ArrayList<>();
        for (Errno error : Errno.values()) {
            sweep(operation, error, 1, failures);
            sweep(operation, error, A_WHILE, failures);
        }
        assertEquals("", String.join("\n", failures));
    }

    private static void sweep(SweptOperation operation, Errno error, int count, List<String> failures) {
        int first = Math.floorMod((operation.name() + error + count + Seeds.first()).hashCode(), STRIDE);
        for (int skip = first; failures.size() < 20; skip += STRIDE) {
            try {
                if (!new ErrorCase(operation, error, skip, count).run()) {
                    break;
                }
            } catch (RuntimeException | AssertionError e) {
                failures.add(
                        "%s %d times after %d calls: %s; cause: %s".formatted(error, count, skip, e, e.getCause()));
            }
        }
    }
}
