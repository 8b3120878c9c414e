package io.odradek.broker.replica.store;

import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.log.partition.DataFormat;

/**
 * Raises each log directory to the latest {@link DataFormat} once the broker has metadata, so that a broker which cannot join can return to its
 * release. Confined to the control event loop.
 */
public final class DataFormatUpdater {
    private final LogDirectories directories;
    private final PartitionDirOperations operations;
    private final LogDirThreads io;

    private boolean begun;

    DataFormatUpdater(LogDirectories directories, PartitionDirOperations operations, LogDirThreads io) {
        this.directories = directories;
        this.operations = operations;
        this.io = io;
    }

    public void onMetadata() {
        if (begun) {
            return;
        }
        begun = true;
        for (LogDirectory directory : directories.all()) {
            io.deletions(directory.path())
                    .execute(() -> operations.change(
                            directory,
                            "change the data format of " + directory,
                            _ -> {},
                            disk -> DataFormat.raise(disk, directory.path(), directory.journal())));
        }
    }
}
