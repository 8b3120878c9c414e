package io.odradek.sim.node;

import io.odradek.controller.image.ClusterImage;
import io.odradek.raft.RaftMessage;
import io.odradek.raft.core.Input;
import io.odradek.raft.core.Output;
import io.odradek.raft.core.RaftCore;
import io.odradek.raft.sim.Scheduler;
import io.odradek.raft.sim.SimNetwork;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.List;
import java.util.function.Supplier;

/** The environment of simulated hosts: virtual time, the Raft and stream networks, and callbacks for the checkers. */
public interface SimEnvironment {
    Scheduler scheduler();

    SimNetwork<RaftMessage> raftNetwork();

    StreamNetwork streams();

    /** For the brokers that have tiered storage enabled. */
    SimStore store();

    /** The bugs planted in every node. */
    BugHooks bugs();

    /** Reports a bug in the code under test, which ends the simulation. */
    void fail(Throwable problem);

    /** Adds an event to the trace that a failed run prints. */
    void note(String event);

    /** Adds an event that only a replay prints. */
    default void detail(Supplier<String> event) {}

    void onRaftStep(int host, RaftCore core, Input input, List<Output> outputs);

    /** Controller {@code host} responded to a forwarded request. */
    default void onForwardResponse(int host, ForwardRequest request, ForwardResponse response) {}

    /** A controller received tiering operations. */
    default void onTieringRequest(AlterTieringRequest request) {}

    /** A registered broker applied new metadata. The older images that a starting broker replays are not reported. */
    default void metadataApplied(int host, ClusterImage image) {}
}
