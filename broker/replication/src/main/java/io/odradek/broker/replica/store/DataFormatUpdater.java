package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.StorageLevel;
import io.odradek.log.partition.DataFormat;

/** Keeps each log directory at the {@link DataFormat} of the cluster's {@link StorageLevel}. Confined to the control event loop. */
public final class DataFormatUpdater {
    private final LogDirectories directories;
    private final PartitionDirOperations operations;
    private final LogDirThreads io;

    /** A change that is repeated reads it again, and so cannot undo a later one. */
    private volatile int format;

    DataFormatUpdater(LogDirectories directories, PartitionDirOperations operations, LogDirThreads io) {
        this.directories = directories;
        this.operations = operations;
        this.io = io;
    }

    public void onMetadata(ClusterImage image) {
        int wanted = Math.min(DataFormat.LATEST, DataFormat.BASE + StorageLevel.of(image));
        if (wanted == format) {
            return;
        }
        format = wanted;
        for (LogDirectory directory : directories.all()) {
            io.deletions(directory.path())
                    .execute(() -> operations.change(
                            directory,
                            "change the data format of " + directory,
                            _ -> {},
                            disk -> DataFormat.change(disk, directory.path(), directory.journal(), format)));
        }
    }
}
