package io.odradek.sim.node;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.List;

/** What a host is in: time, two kinds of network, and somebody who watches. */
public interface SimEnvironment {
    Scheduler scheduler();

    SimNetwork<RaftMessage> raftNetwork();

    StreamNetwork streams();

    /** What is planted in every node. */
    BugHooks bugs();

    /** Something is wrong with the code under test; ends the simulation. */
    void fail(Throwable problem);

    /** For people who read the end of a failed run. */
    void note(String event);

    void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs);

    /** Controller {@code host} answers what a broker passed on. */
    default void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {}

    /** A registered broker applied new metadata. The older images that a starting broker replays are not reported. */
    default void metadataApplied(int host, ClusterImage image) {}
}
