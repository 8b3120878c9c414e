package io.odradek.sim.node;

import io.odradek.broker.app.BrokerCore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.io.Disk;
import io.odradek.raft.RaftMessage;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.AlterTieringRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hooks with which a planted bug intercepts a node's I/O, so that the node behaves as if its code were wrong. Used to
 * verify that the checkers detect bugs. The defaults change nothing.
 */
public interface BugHooks {
    BugHooks NONE = new BugHooks() {};

    /** Wraps the node's disk. */
    default Disk disk(int host, Disk real) {
        return real;
    }

    /** Whether an event loop may block on a read, as it does where the page cache cannot be checked. */
    default boolean mayBlockOnReads() {
        return false;
    }

    /** Wraps the object store of a broker, which is null while it opens. */
    default ObjectStore store(ObjectStore real, Supplier<@Nullable BrokerCore> broker) {
        return real;
    }

    /** Rewrites tiering operations as they reach a controller that has {@code committed}. */
    default AlterTieringRequest onTieringRequest(AlterTieringRequest request, ClusterImage committed) {
        return request;
    }

    /** Rewrites a follower's request to its leader. */
    default Request onPeerRequest(int host, Request request) {
        return request;
    }

    /** Rewrites a leader's response to a follower. */
    default Response onPeerResponse(int host, Response response) {
        return response;
    }

    /** Rewrites a broker's message to a controller. */
    default Object onMessageToController(int host, Object message) {
        return message;
    }

    /** Rewrites a controller's message to a broker; null drops it. */
    default @Nullable Object onMessageFromController(int host, Object message) {
        return message;
    }

    /** Whether startup formats the mount point of a missing disk as a log directory. */
    default boolean formatsMountPoints() {
        return false;
    }

    /** Rewrites a controller's message to another. */
    default RaftMessage onRaftMessage(RaftMessage message) {
        return message;
    }
}
