package io.odradek.controller.runtime;

import io.odradek.wire.control.MetadataUpdate;

/** A consumer of the controller's metadata stream. Called on the controller's event loop only. */
public interface MetadataSubscriber {

    /**
     * Whether more can be sent without buffering (backpressure). When it becomes true, call
     * {@link MetadataPublisher#pump}.
     */
    boolean ready();

    void send(MetadataUpdate update);

    /** This node is not, or no longer, the leader. No calls follow. */
    void notLeader(int leaderId, int term);
}
