package io.odradek.tools.restore;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Erases a purged topic from the directories of the clusters that no longer run. No broker does that, because it cannot know that another
 * cluster is gone for good. Blocks.
 */
record AbandonedCopies(BackupCatalog catalog, PrintWriter out) {
    /**
     * @param source the cluster whose copies to erase, as {@code restore --list} shows it; empty to fail with those that have any
     * @param backupInterval as for {@link SourceActivity#silenceNeeded}
     */
    void erase(UUID topicId, String source, String backupInterval) {
        String topic = "topics/" + KafkaUuid.print(topicId) + "/";
        List<String> holders = new ArrayList<>();
        for (String root : catalog.directories("")) {
            if (new SourceActivity(catalog, root)
                    .silenceNeeded(backupInterval, System.currentTimeMillis())
                    .isPositive()) {
                requireGone(topicId, catalog.newest(root));
            } else if (catalog.hasKey(root + topic, _ -> true)) {
                holders.add(BackupCatalog.name(root));
            }
        }
        if (holders.remove(source)) {
            out.printf("Erased %d objects of %s.%n", empty(source + "/" + topic), source);
        }
        if (!holders.isEmpty()) {
            throw new CommandException(
                    "The clusters %s have objects of this topic, and no recent backup. If one is gone for good, add --source with its name to erase its copy."
                            .formatted(holders));
        }
        out.println("No cluster that has stopped has objects of this topic.");
    }

    /** A running cluster may read the objects of any that it descends from. */
    private static void requireGone(UUID topicId, BackupIndex backup) {
        backup.getRecordsList().stream()
                .map(MetadataRecord::getTopic)
                .filter(topic -> topic.getTopicId().equals(MetadataRecordFactory.id(topicId)))
                .findAny()
                .ifPresent(topic -> {
                    throw new CommandException(
                            "The cluster %s may still run, and had the topic %s at its last backup, %s, so nothing was erased. Purge the topic there, and repeat this after the next backup."
                                    .formatted(
                                            BackupCatalog.name(backup.getRoot()),
                                            topic.getName(),
                                            Instant.ofEpochMilli(backup.getTimeMs())));
                });
    }

    private long empty(String directory) {
        long count = 0;
        ObjectStore.Page page;
        String after = "";
        do {
            page = catalog.store().list(directory, after).join();
            List<String> keys =
                    page.entries().stream().map(ObjectStore.Entry::key).toList();
            if (!keys.isEmpty()) {
                catalog.store().delete(keys).join();
                after = keys.getLast();
            }
            count += keys.size();
        } while (page.truncated());
        return count;
    }
}
