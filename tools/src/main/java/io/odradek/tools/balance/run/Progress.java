package io.odradek.tools.balance.run;

import java.util.OptionalLong;

/** How far a run has come. */
public record Progress(int movesDone, int moves, long bytesDone, long bytes, long elapsedMs) {

    /** Who is told. */
    public interface Listener {
        void progress(Progress progress);

        void say(String sentence);
    }

    /** At the pace so far: of the bytes while some are left, then of the moves. */
    public OptionalLong secondsLeft() {
        double part = bytesDone < bytes ? (double) bytesDone / bytes : (double) movesDone / Math.max(1, moves);
        return part == 0 || elapsedMs == 0
                ? OptionalLong.empty()
                : OptionalLong.of((long) Math.ceil(elapsedMs * (1 - part) / part / 1000));
    }
}
