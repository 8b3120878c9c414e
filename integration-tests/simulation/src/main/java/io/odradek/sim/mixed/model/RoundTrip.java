package io.odradek.sim.mixed.model;

/** A request and its response. The broker handled it between the two times, in virtual milliseconds. */
public record RoundTrip(String clientId, int broker, long sentMs, long receivedMs) {
    @Override
    public String toString() {
        return "%s at broker %d (%d to %d ms)".formatted(clientId, broker, sentMs, receivedMs);
    }
}
