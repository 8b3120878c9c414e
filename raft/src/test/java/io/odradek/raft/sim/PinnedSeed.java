package io.odradek.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * A seed with which a checker is known to detect a planted bug. A change to the product or the simulator can change what
 * a seed does, so a miss is followed by a search.
 *
 * @param symptom a part of the checker's message, for checkers that report many kinds of failure
 */
public record PinnedSeed(long seed, String checker, String symptom) {
    public PinnedSeed(long seed, String checker) {
        this(seed, checker, "");
    }

    /**
     * Returns the pinned seed if the checker detects the bug with it, and otherwise the first seed with which it does.
     *
     * @param run runs a seed with the bug; the message of its failure begins with the name of the checker
     * @throws AssertionError if no seed up to {@code seedsMax} does; any other failure is not a find
     */
    public long find(String bug, int seedsMax, LongConsumer run) {
        List<String> otherFailures = new ArrayList<>();
        if (detects(seed, run, otherFailures)) {
            return seed;
        }
        long found = LongStream.rangeClosed(1, seedsMax)
                .filter(other -> other != seed && detects(other, run, otherFailures))
                .findFirst()
                .orElseThrow(() -> new AssertionError("%s did not detect %s in %d seeds. Other failures:%n%s"
                        .formatted(checker, bug, seedsMax, String.join("\n", otherFailures))));
        System.out.printf("Seed %d no longer exposes %s to %s: pin seed %d%n", seed, bug, checker, found);
        return found;
    }

    private boolean detects(long candidate, LongConsumer run, List<String> otherFailures) {
        try {
            run.accept(candidate);
            return false;
        } catch (RuntimeException | AssertionError failure) {
            String line =
                    String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
            boolean expected = line.startsWith(checker + " ") && line.contains(symptom);
            if (!expected) {
                otherFailures.add(line);
            }
            return expected;
        }
    }
}
