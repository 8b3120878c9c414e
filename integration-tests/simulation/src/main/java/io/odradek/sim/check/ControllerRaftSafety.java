package io.odradek.sim.check;

import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Checker;
import io.odradek.sim.node.SimHost;
import java.util.List;

/**
 * Applies the Raft checkers to the controllers: one leader per term, log matching, leader completeness, single-voter
 * membership changes, and commits only after a majority has fsynced. {@link MetadataAgrees} checks that all apply the
 * same entries.
 */
public final class ControllerRaftSafety implements ClusterChecker {
    private final List<Checker> checkers = Checker.ofSteps();

    @Override
    public void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs) {
        for (Checker checker : checkers) {
            check(checker, () -> checker.stepped(host, core, input, outputs));
        }
    }

    @Override
    public void finished(List<SimHost> hosts) {
        checkers.forEach(checker -> check(checker, checker::finished));
    }

    private static void check(Checker checker, Runnable step) {
        try {
            step.run();
        } catch (Checker.Violation violation) {
            throw new Violation(checker.getClass(), String.valueOf(violation.getMessage()));
        }
    }
}
