package io.odradek.it.cluster;

/** Identifies this JVM among the test JVMs that run in parallel. Each has its own range of ports and its own files. */
final class Fork {
    /** Equals {@code forkCount} in the module's pom.xml. */
    static final int COUNT = Integer.getInteger("it.forks", 1);

    /** Zero-based. */
    static final int INDEX = Integer.parseInt(System.getProperty("it.fork", "0")) % COUNT;

    private Fork() {}
}
