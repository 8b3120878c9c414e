package io.odradek.benchmarks.report;

/** The unit of a measurement, and whether higher values are better. */
public enum Unit {
    MS("ms", false),
    SECONDS("s", false),
    KIB("KiB", false),
    MIB("MiB", false),
    /** A cost relative to another of the same contender. */
    RATIO("ratio", false),
    MESSAGES("messages", false),
    CPU_MS("CPU ms", false),
    CPU_SECONDS("CPU s", false),
    CPU_SECONDS_PER_GB("CPU s per GB", false),
    CPU_SECONDS_PER_MILLION("CPU s per million records", false),
    DEVICE_BYTES("device bytes per stored byte", false),
    DEVICE_WRITES("device writes per stored MB", false),
    PERCENT_OF_A_CORE("% of a core", false),
    PERCENT("%", true),
    RECORDS_PER_SECOND("records/s", true),
    MB_PER_SECOND("MB/s", true);

    private final String text;
    private final boolean moreIsBetter;

    Unit(String text, boolean moreIsBetter) {
        this.text = text;
        this.moreIsBetter = moreIsBetter;
    }

    public boolean moreIsBetter() {
        return moreIsBetter;
    }

    @Override
    public String toString() {
        return text;
    }
}
