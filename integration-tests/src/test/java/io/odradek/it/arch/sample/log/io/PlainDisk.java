package io.odradek.it.arch.sample.log.io;

/** A valid sample class that other samples depend on. */
public final class PlainDisk {
    public void open() {}
}
