package io.odradek.it.arch.sample.broker.net;

/** A valid sample class that other samples depend on. */
public final class Port {
    public void listen() {}
}
