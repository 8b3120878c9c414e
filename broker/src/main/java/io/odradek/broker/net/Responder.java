package io.odradek.broker.net;

import io.odradek.log.shard.Shard;
import io.odradek.wire.codec.Response;

/**
 * Takes the one answer to a request: exactly one of {@link #reply}, {@link #noReply} and {@link
 * #close} is called, once, from any thread. Until then, or until {@link #recordsTaken}, the record
 * data of a produce request stays valid. Responses leave in the order in which a connection's
 * requests came.
 */
public interface Responder {

    /**
     * Tells, while the request is being handled, that all its work is done on one shard: a
     * connection of which this is always so may go to live there.
     */
    default void worksOn(Shard shard) {}

    /**
     * False once nobody is there to take the answer, which is still to be given. Asked before work
     * that would be for nothing.
     */
    default boolean isAwaited() {
        return true;
    }

    /**
     * Tells that nobody will read the request's record data any more: its memory is for others now,
     * however long the answer takes. From any thread.
     */
    default void recordsTaken() {}

    /**
     * Has the client wait, which took more than its share: before the answer is given. Nothing more is
     * read from it for so long.
     */
    default void pause(int milliseconds) {}

    void reply(Response response);

    /** There is no response to this request, as for acks=0. */
    void noReply();

    /**
     * Closes the connection: the only way to tell a client of a failure to which the protocol has
     * no answer.
     *
     * @param reason the end of a sentence that begins with the connection
     */
    void close(String reason);
}
