package io.odradek.broker.net.peer;

import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends single requests to the brokers of this cluster. Confined to one event loop, which also runs the callbacks. */
@FunctionalInterface
public interface BrokerCaller {
    /**
     * @param callback receives the response, or null if the request's outcome is unknown
     */
    void call(int broker, Request request, short version, Consumer<@Nullable Response> callback);
}
