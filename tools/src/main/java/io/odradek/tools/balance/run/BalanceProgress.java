package io.odradek.tools.balance.run;

import java.util.OptionalLong;

/** How far a run has come. */
public record BalanceProgress(int movesDone, int moves, long bytesDone, long bytes, long elapsedMs) {

    /** Who is told. */
    public interface Listener {
        void progress(BalanceProgress progress);

        void message(String text);
    }

    /** At the pace so far: of the bytes while some are left, then of the moves. */
    public OptionalLong secondsLeft() {
        double fraction = bytesDone < bytes ? (double) bytesDone / bytes : (double) movesDone / Math.max(1, moves);
        return fraction == 0 || elapsedMs == 0
                ? OptionalLong.empty()
                : OptionalLong.of((long) Math.ceil(elapsedMs * (1 - fraction) / fraction / 1000));
    }
}
