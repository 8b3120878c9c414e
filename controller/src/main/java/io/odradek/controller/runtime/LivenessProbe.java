package io.odradek.controller.runtime;

import io.odradek.controller.image.BrokerImage;
import java.util.function.Consumer;

/** Checks over the network whether a broker's process is still running. */
public interface LivenessProbe {

    enum Verdict {
        /** The host refused the connection: the process is dead. */
        REFUSED,
        /** The connection was accepted. */
        ACCEPTED,
        /** Timed out or unreachable: inconclusive. */
        UNKNOWN
    }

    /** Calls {@code callback} once, on any thread. */
    void probe(BrokerImage broker, Consumer<Verdict> callback);
}
