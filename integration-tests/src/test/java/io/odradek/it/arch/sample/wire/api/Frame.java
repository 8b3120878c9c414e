package io.odradek.it.arch.sample.wire.api;

/** A valid sample class that other samples depend on. */
public final class Frame {
    public void read() {}
}
