package io.odradek.controller.runtime;

import io.odradek.controller.image.BrokerImage;
import java.util.function.Consumer;

/** Asks the network whether a broker's process is there. */
public interface LivenessProbe {

    enum Verdict {
        /** Its host says that nobody listens: the process is gone. */
        REFUSED,
        /** Somebody accepted. */
        ACCEPTED,
        /** No word within reasonable time; nothing is known. */
        UNKNOWN
    }

    /** Calls {@code callback} once, on any thread. */
    void probe(BrokerImage broker, Consumer<Verdict> callback);
}
