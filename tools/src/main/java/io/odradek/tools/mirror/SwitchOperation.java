package io.odradek.tools.mirror;

import io.odradek.tools.mirror.compare.MirrorFinding;
import java.io.PrintWriter;
import java.util.List;

/** Something that was worked out for the target. It can be executed again after an error half-way. */
sealed interface SwitchOperation permits ClientCutover, MirrorResumption {
    List<MirrorFinding> blockers();

    void describe(PrintWriter out);

    void execute();
}
