package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Random operations on real logs, compared after each step with an in-memory model. */
final class LogModelTest {
    private static final int FAILURES_MAX = 100;

    @Test
    void everyReaderSeesWhatTheModelAllows() throws IOException {
        runSeeds(false, 400);
    }

    @Test
    void everyReaderSeesWhatTheModelAllowsAcrossBothTiers() throws IOException {
        runSeeds(true, 150);
    }

    private static void runSeeds(boolean tiered, int runs) throws IOException {
        Long replay = Long.getLong("odradek.seed");
        if (replay != null) {
            new ModelRun(replay, tiered, true).run();
            return;
        }
        long first = Long.getLong("odradek.firstSeed", 1);
        long end = first + Integer.getInteger("odradek.runs", runs);
        Map<String, List<Long>> seedsByFailure = new TreeMap<>();
        int failures = 0;
        for (long seed = first; seed < end && failures < FAILURES_MAX; seed++) {
            try {
                new ModelRun(seed, tiered, false).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                failures++;
                seedsByFailure
                        .computeIfAbsent(
                                e.toString().replaceAll(" ==>.*", "").replaceAll("\\d+", "N"), _ -> new ArrayList<>())
                        .add(seed);
            }
        }
        seedsByFailure.forEach((failure, seeds) -> System.out.println("Seeds " + seeds + ": " + failure));
        assertEquals(Map.of(), seedsByFailure, "replay with ./test log-storage LogModelTest -Dodradek.seed=SEED");
    }
}
