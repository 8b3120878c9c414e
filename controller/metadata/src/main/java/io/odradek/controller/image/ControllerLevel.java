package io.odradek.controller.image;

/** What a controller supports, as it declares in its Raft messages. Each level includes the lower ones. */
public final class ControllerLevel {
    public static final int TIERED_STORAGE = 1;
    public static final int SCHEMA_VALIDATION = 2;

    public static final int MIRRORING = 3;

    public static final int RACK_RULES = 4;
    public static final int TOPIC_OWNERS = 5;
    public static final int ICEBERG_TABLES = 6;

    /** The level of this release. */
    public static final int CURRENT = ICEBERG_TABLES;

    private ControllerLevel() {}
}
