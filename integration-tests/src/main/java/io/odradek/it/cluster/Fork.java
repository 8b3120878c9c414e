package io.odradek.it.cluster;

/** Identifies this JVM among the test JVMs that run in parallel. Each has its own range of ports and its own files. */
final class Fork {
    /** {@code INDEX/COUNT}, from the job queue or Failsafe. */
    private static final String[] LANE =
            System.getenv().getOrDefault("ODRADEK_TEST_LANE", "0/1").split("/");

    static final int COUNT = Integer.parseInt(LANE[1]);

    /** Zero-based. */
    static final int INDEX = Integer.parseInt(LANE[0]) % COUNT;

    private Fork() {}
}
