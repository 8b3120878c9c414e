package io.odradek.it.arch.sample.controller.state;

/** A valid sample class that other samples depend on. */
public final class Ledger {
    public void post() {}
}
