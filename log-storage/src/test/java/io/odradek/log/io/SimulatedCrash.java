package io.odradek.log.io;

/**
 * A simulated power loss. It is not an {@link java.io.IOException}, so no error handling runs and the code under test
 * simply stops.
 */
public final class SimulatedCrash extends RuntimeException {
    public SimulatedCrash(String where) {
        super(where);
    }
}
