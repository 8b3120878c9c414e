package io.odradek.controller.image;

/**
 * The feature {@code storage.version}, which selects the data format of the brokers' log directories. New and imported clusters have
 * the latest level. An upgraded cluster keeps its level until the operator raises it, so that it can be rolled back without an
 * offline step. The level can be lowered again.
 */
public final class StorageLevel {
    public static final String FEATURE = "storage.version";

    public static final int LATEST = 1;

    private StorageLevel() {}

    /** Also 0 while the level is unknown, which is until the image has a cluster id. */
    public static int of(ClusterImage image) {
        return image.features().getOrDefault(FEATURE, 0);
    }
}
