package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import java.util.List;
import java.util.OptionalLong;

/**
 * The latest plan that was started. Its progress is not stored, but read from the cluster.
 *
 * @param automatic whether continuous balancing started it and no operator has intervened since
 * @param rollback whether it is being, or was, rolled back
 */
public record BalanceRun(
        List<PartitionMove> moves,
        List<PlannedLogDirMove> logDirMoves,
        long bytesPerSecond,
        boolean automatic,
        boolean rollback,
        State state) {

    public enum State {
        RUNNING,
        STOPPED,
        DONE
    }

    public static BalanceRun of(BalancePlan plan, long bytesPerSecond, boolean automatic) {
        return new BalanceRun(plan.moves(), plan.logDirMoves(), bytesPerSecond, automatic, false, State.RUNNING);
    }

    BalanceRun withState(State next) {
        return new BalanceRun(moves, logDirMoves, bytesPerSecond, automatic, rollback, next);
    }

    BalanceRun automatic(boolean value) {
        return new BalanceRun(moves, logDirMoves, bytesPerSecond, value, rollback, state);
    }

    BalanceRun withThrottle(OptionalLong other) {
        return new BalanceRun(moves, logDirMoves, other.orElse(bytesPerSecond), automatic, rollback, state);
    }

    /** Idempotent: a second rollback does not reverse the first. */
    BalanceRun rolledBack() {
        return rollback
                ? this
                : new BalanceRun(
                        moves.reversed().stream().map(PartitionMove::reversed).toList(),
                        logDirMoves.stream().map(PlannedLogDirMove::reversed).toList(),
                        bytesPerSecond,
                        automatic,
                        true,
                        state);
    }

    /** Continuous balancing must not redo what an operator has stopped or rolled back. */
    public boolean pausesContinuous() {
        return !automatic && (rollback || state != State.DONE);
    }
}
