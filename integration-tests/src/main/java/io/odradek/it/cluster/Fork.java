package io.odradek.it.cluster;

/** Which of the JVMs that run tests side by side this one is. Each has its own share of ports and files. */
final class Fork {
    /** As {@code forkCount} in the module's pom.xml. */
    static final int COUNT = Integer.getInteger("it.forks", 1);

    /** From 0. */
    static final int INDEX = Integer.parseInt(System.getProperty("it.fork", "0")) % COUNT;

    private Fork() {}
}
