package io.odradek.broker.net.handler;

import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;

/**
 * Receives the outcome of one request. Exactly one of {@link #reply}, {@link #noReply} and {@link #close} must be
 * called, once, from any thread. The record data of a Produce request stays valid until then, or until
 * {@link #recordsTaken}. Responses are sent in the order of the connection's requests.
 */
public interface Responder {

    /**
     * Reports, while the request is being handled, that all its work runs on one event loop. A connection for which
     * this is consistently so may migrate there.
     */
    default void worksOn(Shard shard) {}

    /**
     * Returns false once the connection has closed, so that pointless work can be skipped. The request must still be
     * completed.
     */
    default boolean isAwaited() {
        return true;
    }

    /**
     * Reports that the request's record data will not be read again, which frees its memory however long the response
     * takes. May be called from any thread.
     */
    default void recordsTaken() {}

    /**
     * Mutes the connection for this long because the client exceeded a quota. Must be called before the response is
     * sent.
     */
    default void pause(int milliseconds) {}

    /**
     * Reads no further request, and closes the connection after this long without logging it. Must be called before the
     * response is sent.
     */
    default void disconnectAfter(int milliseconds) {}

    /** For FindCoordinator: how often in a row the connection has recently sent the same request before. */
    default int repeats() {
        return 0;
    }

    void reply(Response response);

    /** Completes the request without a response, as for acks=0. */
    void noReply();

    /**
     * Closes the connection, which is the only way to signal a failure that the protocol cannot express.
     *
     * @param reason the reason, as a lower-case phrase for the log
     */
    void close(String reason);
}
