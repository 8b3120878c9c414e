package io.odradek.controller.image.tiering;

import java.util.List;

/**
 * The permission, and the duty, to delete every object in a directory: that of one remote log, or of a whole topic.
 *
 * @param createdMs epoch milliseconds, for display; it may be well before the task was committed
 * @param metadataOffset that of the batch that left the task
 * @param inheritedDirectories the directories that a restore took over from another cluster, which are deleted too
 * @param overridesHolds whether an operator has purged the topic, so that not even a held backup keeps its objects
 */
public record PurgeTask(
        String directory,
        long createdMs,
        long metadataOffset,
        List<String> inheritedDirectories,
        boolean overridesHolds) {

    public PurgeTask {
        inheritedDirectories = List.copyOf(inheritedDirectories);
    }
}
