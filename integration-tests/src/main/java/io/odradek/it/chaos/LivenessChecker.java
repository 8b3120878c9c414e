package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The check of {@code --liveness}: from 15 s after a fault begins, every partition must accept writes while the fault
 * lasts.
 */
final class LivenessChecker {
    /** Below {@code replica.lag.time.max.ms}, so that no fault is resolved by that timeout. */
    static final long HOLD_MS = 25_000;

    private static final long RECOVERY_MS = 15_000;
    private static final long GAP_MS_MAX = 3_000;

    private LivenessChecker() {}

    static List<String> violations(List<FaultRecord> faults, AckGaps ackGaps) {
        var found = new ArrayList<String>();
        for (FaultRecord fault : faults) {
            long outageMs =
                    ackGaps.longestMs(fault.beganNanos(), fault.beganNanos() + TimeUnit.MILLISECONDS.toNanos(HOLD_MS));
            long gapMs = ackGaps.longestMs(
                    fault.beganNanos() + TimeUnit.MILLISECONDS.toNanos(RECOVERY_MS),
                    fault.beganNanos() + TimeUnit.MILLISECONDS.toNanos(HOLD_MS));
            if (gapMs > GAP_MS_MAX) {
                found.add("%s (%s): after the first %d s, a partition still accepted no write for %d ms"
                        .formatted(fault.kind().title(), fault.target(), RECOVERY_MS / 1000, gapMs));
            } else if (outageMs > RECOVERY_MS) {
                found.add("%s (%s): a partition accepted no write for %d ms"
                        .formatted(fault.kind().title(), fault.target(), outageMs));
            }
        }
        return found;
    }
}
