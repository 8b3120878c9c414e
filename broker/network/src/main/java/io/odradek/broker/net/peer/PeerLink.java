package io.odradek.broker.net.peer;

import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.function.Consumer;

/** A connection to another broker, on which requests are pipelined. Confined to its event loop. */
public interface PeerLink {

    /** Sends a request after all earlier ones. Does nothing if the link is closed. */
    void send(Request request, short version);

    /**
     * Like {@link #send}, but the response goes to {@code callback}, and the broker may answer later requests first. The
     * callback is not called once the link is closed.
     */
    void call(Request request, short version, Consumer<Response> callback);

    /**
     * Keeps the record data of the response that is being delivered valid until the result is run, once and on any
     * thread. The link stops reading while too much is retained.
     */
    Runnable retainResponse();

    /** Closes the link without calling {@link Events#closed}. */
    void close();

    /** Callbacks of a link, invoked on its event loop. */
    interface Events {
        void connected();

        /**
         * Delivers the response to the oldest request in flight from {@link #send}. Its record data is valid only until
         * this method returns, unless it is {@linkplain #retainResponse retained}.
         */
        void response(Response response);

        /** The connection was lost or could not be established. No further callbacks follow. */
        void closed(String reason);
    }
}
