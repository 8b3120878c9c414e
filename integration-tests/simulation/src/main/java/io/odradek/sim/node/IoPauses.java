package io.odradek.sim.node;

import io.odradek.log.io.InterceptedDisk;
import java.nio.file.Path;
import java.util.List;

/** Decides at which disk calls I/O tasks pause, and learns of the event loops that wait for them. */
public interface IoPauses {
    /** Returns the length of the pause; 0 for none. */
    long nanosAt(Class<?> task, InterceptedDisk.Call call, Path path);

    /** An event loop needed a lock that a paused task held. */
    void onLoopBlocked(List<StackTraceElement> loop, List<StackTraceElement> task);
}
