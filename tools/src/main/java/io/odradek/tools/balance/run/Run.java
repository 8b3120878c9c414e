package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Plan;
import io.odradek.tools.balance.plan.Shift;
import java.util.List;
import java.util.OptionalLong;

/**
 * The latest plan that was begun. How far it has come is read from the cluster.
 *
 * @param automatic begun by continuous balancing, and not taken in hand by an operator since
 * @param backwards it is being, or was, rolled back
 */
public record Run(
        List<Move> moves, List<Shift> shifts, long bytesPerSecond, boolean automatic, boolean backwards, State state) {

    public enum State {
        RUNNING,
        STOPPED,
        DONE
    }

    public static Run of(Plan plan, long bytesPerSecond, boolean automatic) {
        return new Run(plan.moves(), plan.shifts(), bytesPerSecond, automatic, false, State.RUNNING);
    }

    Run in(State next) {
        return new Run(moves, shifts, bytesPerSecond, automatic, backwards, next);
    }

    Run automatic(boolean whether) {
        return new Run(moves, shifts, bytesPerSecond, whether, backwards, state);
    }

    Run throttled(OptionalLong other) {
        return new Run(moves, shifts, other.orElse(bytesPerSecond), automatic, backwards, state);
    }

    /** Rolling back twice is rolling back once. */
    Run back() {
        return backwards
                ? this
                : new Run(
                        moves.reversed().stream().map(Move::reversed).toList(),
                        shifts.stream().map(Shift::reversed).toList(),
                        bytesPerSecond,
                        automatic,
                        true,
                        state);
    }

    /** Continuous balancing does not do again what an operator has stopped or rolled back. */
    public boolean pausesContinuous() {
        return !automatic && (backwards || state != State.DONE);
    }
}
