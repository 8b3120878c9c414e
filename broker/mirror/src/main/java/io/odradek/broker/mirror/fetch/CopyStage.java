package io.odradek.broker.mirror.fetch;

import io.odradek.wire.control.mirror.MirrorFailure;

/** How far a leader has come with copying one partition. Every error leads back to {@link Locating}, unless it is failing. */
sealed interface CopyStage {
    CopyStage LOCATING = new Locating();
    CopyStage VERIFYING = new Verifying();
    CopyStage COPYING = new Copying();

    /** It looks for the source's leader. */
    record Locating() implements CopyStage {}

    /** It fetches its last batch again, to see whether the source still has the same. */
    record Verifying() implements CopyStage {}

    /** The source's log starts beyond this one's end, at {@code offset}, and that is accepted. */
    record Skipping(long offset) implements CopyStage {}

    record Copying() implements CopyStage {}

    /** It has stopped, and reports why until the metadata shows it. */
    record Failing(MirrorFailure failure) implements CopyStage {}
}
