package io.odradek.tools.mirror;

import io.odradek.tools.mirror.compare.MirrorFinding;
import java.io.PrintWriter;
import java.util.List;

/**
 * A set of changes that {@code kafka-switch-mirror.sh} has computed for the target cluster. It can be executed again
 * after a partial failure.
 */
sealed interface SwitchOperation permits ClientCutover, MirrorResumption {
    List<MirrorFinding> blockers();

    void describe(PrintWriter out);

    void execute();
}
