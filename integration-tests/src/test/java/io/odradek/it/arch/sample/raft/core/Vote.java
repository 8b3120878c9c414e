package io.odradek.it.arch.sample.raft.core;

/** A valid sample class that other samples depend on. */
public final class Vote {
    public void cast() {}
}
