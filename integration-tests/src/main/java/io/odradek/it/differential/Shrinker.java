package io.odradek.it.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shortens a failing sequence: removes ever smaller runs of steps, then the pipelining that it does not need. */
final class Shrinker {
    private Shrinker() {}

    /** @param rerun the same finding in a run of the given steps, if it occurs */
    static Comparison.Finding shrink(
            Comparison.Finding finding, Function<List<Step>, Optional<Comparison.Finding>> rerun) {
        Comparison.Finding best = finding;
        for (int length = Integer.highestOneBit(best.steps().size() / 2); length > 0; length /= 2) {
            for (int end = best.steps().size();
                    end > 0;
                    end = Math.min(end - length, best.steps().size())) {
                List<Step> fewer = new ArrayList<>(best.steps());
                fewer.subList(Math.max(0, end - length), end).clear();
                best = rerun.apply(fewer).orElse(best);
            }
        }
        for (int i = 0; i < best.steps().size(); i++) {
            Step step = best.steps().get(i);
            if (step.pipelined()) {
                List<Step> serial = new ArrayList<>(best.steps());
                serial.set(i, new Step(step.operation(), step.seed(), false));
                best = rerun.apply(serial).orElse(best);
            }
        }
        return best;
    }
}
