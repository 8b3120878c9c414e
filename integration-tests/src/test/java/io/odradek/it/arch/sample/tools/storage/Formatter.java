package io.odradek.it.arch.sample.tools.storage;

/** A valid sample class that other samples depend on. */
public final class Formatter {
    public void format() {}
}
