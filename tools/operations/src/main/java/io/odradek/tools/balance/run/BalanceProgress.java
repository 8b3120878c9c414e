package io.odradek.tools.balance.run;

import java.util.OptionalLong;

/** The progress of a balancing run, in moves and bytes. */
public record BalanceProgress(int movesDone, int moves, long bytesDone, long bytes, long elapsedMs) {

    /** Receives the progress and messages of a run. */
    public interface Listener {
        void progress(BalanceProgress progress);

        void message(String text);
    }

    /** Estimated from the rate so far: by bytes while some are left, then by moves. */
    public OptionalLong secondsLeft() {
        double fraction = bytesDone < bytes ? (double) bytesDone / bytes : (double) movesDone / Math.max(1, moves);
        return fraction == 0 || elapsedMs == 0
                ? OptionalLong.empty()
                : OptionalLong.of((long) Math.ceil(elapsedMs * (1 - fraction) / fraction / 1000));
    }
}
