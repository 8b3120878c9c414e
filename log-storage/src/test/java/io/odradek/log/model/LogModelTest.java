package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Random operations on real logs, compared after each step with an in-memory model. */
@VirtualTime
final class LogModelTest {
    private static final int FAILURES_MAX = 100;

    @Test
    void everyReaderSeesWhatTheModelAllows() throws IOException {
        runSeeds(false, 1000);
    }

    @Test
    void everyReaderSeesWhatTheModelAllowsAcrossBothTiers() throws IOException {
        runSeeds(true, 400);
    }

    private static void runSeeds(boolean tiered, int runs) throws IOException {
        if (Seeds.replayed().isPresent()) {
            new ModelRun(Seeds.first(), tiered, true).run();
            return;
        }
        Map<String, List<Long>> seedsByFailure = new TreeMap<>();
        int failures = 0;
        for (long seed : Seeds.stream(runs).toArray()) {
            try {
                new ModelRun(seed, tiered, false).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                seedsByFailure
                        .computeIfAbsent(
                                e.toString().replaceAll(" ==>.*", "").replaceAll("\\d+", "N"), _ -> new ArrayList<>())
                        .add(seed);
                if (++failures == FAILURES_MAX) {
                    break;
                }
            }
        }
        seedsByFailure.forEach((failure, seeds) -> System.out.println("Seeds " + seeds + ": " + failure));
        assertEquals(Map.of(), seedsByFailure, "replay with ./test log-storage LogModelTest -Dodradek.seed=SEED");
    }
}
