package io.odradek.it.arch.sample.broker.share;

/** A valid sample class that other samples depend on. */
public final class SharePartition {
    public void acquire() {}
}
