package io.odradek.tools.restore;

import io.odradek.common.id.KafkaUuid;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Erases a purged topic from the directories of the clusters that no longer run. No broker does that, because it cannot know that another
 * cluster is gone for good. Blocks.
 */
record AbandonedCopies(BackupCatalog catalog, PrintWriter out) {
    /**
     * Erases nothing unless a backup shows the topic's purge or this node's cluster lacks it, and every cluster that may still use it is named as gone. A cluster
     * that uses the topic has at least its manifests, even if it reads the records from another's directory.
     *
     * @param gone the clusters whose copies to erase, as {@code restore --list} shows them
     * @param backupInterval as for {@link SourceActivity#silenceNeeded}
     * @param localMetadata what this node has of its cluster's; read only if no backup records the purge
     */
    void erase(UUID topicId, List<String> gone, String backupInterval, Supplier<List<MetadataRecord>> localMetadata) {
        Uuid id = MetadataRecordFactory.id(topicId);
        String topic = "topics/" + KafkaUuid.print(topicId) + "/";
        boolean wasPurged = false;
        List<String> holders = new ArrayList<>();
        for (String root : catalog.directories("")) {
            BackupIndex newest = catalog.newest(root);
            wasPurged |= newest.getPurgedTopicsList().contains(id);
            if (new SourceActivity(catalog, root)
                    .silenceNeeded(newest, backupInterval, System.currentTimeMillis())
                    .isPositive()) {
                requireGone(id, newest);
            } else if (catalog.hasKey(root + topic, _ -> true)) {
                holders.add(BackupCatalog.name(root));
            }
        }
        if (holders.isEmpty()) {
            out.println("No cluster without a recent backup has objects of this topic.");
        } else if (!wasPurged && !lacks(localMetadata.get(), id)) {
            throw new CommandException(
                    "Neither a backup nor this node's metadata log shows that this topic was purged, so the clusters %s may still use it, and nothing was erased. Purge it with kafka-topics.sh --purge, and repeat this on a controller, or after the next backup."
                            .formatted(holders));
        } else if (!gone.containsAll(holders)) {
            throw new CommandException(
                    "The clusters %s have objects of this topic and no recent backup, and nothing was erased. If one still runs with its backups off or failing, purge the topic there. If all are gone for good, list them in --source."
                            .formatted(holders));
        }
        holders.forEach(name -> out.printf("Erased %d objects of %s.%n", empty(name + "/" + topic), name));
    }

    /** Whether the cluster is known to have the topic neither in use nor retained. It may never have had it, if it was restored later. */
    private static boolean lacks(List<MetadataRecord> metadata, Uuid topicId) {
        return !metadata.isEmpty()
                && metadata.stream()
                        .noneMatch(record -> record.getTopic().getTopicId().equals(topicId)
                                || (record.getDeletedTopic().hasDeletion()
                                        && record.getDeletedTopic().getTopicId().equals(topicId)));
    }

    /** A running cluster may read the objects of any that it descends from. */
    private static void requireGone(Uuid topicId, BackupIndex backup) {
        backup.getRecordsList().stream()
                .map(MetadataRecord::getTopic)
                .filter(topic -> topic.getTopicId().equals(topicId))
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
