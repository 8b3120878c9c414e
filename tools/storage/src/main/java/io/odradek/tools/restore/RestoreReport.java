package io.odradek.tools.restore;

import io.odradek.common.id.ReservedTopics;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.text.TerminalText;
import io.odradek.log.remote.RemoteLogRestore;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.wire.api.ClusterLevel;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.RetiredFeatures;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the point in time of a restore, what it brings back, and what it cannot. */
record RestoreReport(PrintWriter out, RestorePlan plan, RestoredGroups groups, boolean hasSecrets) {

    private static final Duration NOTABLE_AGE = Duration.ofDays(1);

    static void list(PrintWriter out, BackupCatalog catalog) {
        List<List<String>> rows = new ArrayList<>();
        catalog.clusters().forEach((root, backups) -> {
            Set<Long> held = new HashSet<>();
            backups.forEach(key -> rows.add(row(catalog, root, key, held)));
        });
        if (rows.isEmpty()) {
            out.println(catalog.store().location() + " has no backup.");
        } else {
            TablePrinter.print(out, List.of("SOURCE", "BACKUP", "TIME", "STATE"), rows);
        }
    }

    /** @param held the backups that the newer ones hold; receives those that this one does */
    private static List<String> row(BackupCatalog catalog, String root, BackupKey key, Set<Long> held) {
        String id = Long.toString(key.id());
        try {
            BackupIndex index = catalog.index(key);
            held.addAll(index.getHeldBackupsList());
            String state = VerifiedBackup.verify(catalog, index, false).losses().isEmpty() ? key.name() : "damaged";
            return List.of(
                    BackupCatalog.name(root),
                    id,
                    Instant.ofEpochMilli(index.getTimeMs()).toString(),
                    held.contains(key.id()) ? state + " (held: from before a data loss)" : state);
        } catch (CompletionException | ObjectStoreException e) {
            if (!ObjectStoreException.of(e).isDamage()) {
                throw e;
            }
            return List.of(BackupCatalog.name(root), id, "-", "unreadable");
        }
    }

    void print(List<String> earlierNotes, Instant now) {
        BackupIndex index = plan.backup().index();
        Instant time = Instant.ofEpochMilli(index.getTimeMs());
        out.printf("Backup %d of %s, as of %s%n", index.getId(), BackupCatalog.name(index.getRoot()), time);
        out.printf(
                "New cluster %s, brokers %s, fingerprint %s (must be the same on every node)%n",
                plan.options().clusterId(), plan.cluster().brokers(), plan.fingerprint());
        printPartitions();
        out.printf("New records get offsets from %d on, so that none is used twice.%n", plan.firstNewOffset());
        section("Restored", restored(index));
        section("Not restored", notRestored(index));
        section(
                "Lost in the bucket: consumers skip these offsets, and transactions may be half visible",
                plan.backup().losses());
        section(
                "The backup is partial: transactions may be half visible, and group offsets or schemas missing",
                index.getDefectsList());
        section(
                "Notes",
                Stream.concat(earlierNotes.stream(), notes(Duration.between(time, now)))
                        .toList());
    }

    private void printPartitions() {
        List<List<String>> rows = new ArrayList<>();
        for (RestorePlan.Topic topic : plan.topics().values()) {
            topic.logs()
                    .forEach((partition, log) -> rows.add(List.of(
                            topic.name(),
                            partition.toString(),
                            Long.toString(log.partition().getHead().getStartOffset()),
                            Long.toString(log.partition().getEndOffset()),
                            Integer.toString(log.survey().abortedTransactions()),
                            topic.replicas().get(partition).toString().replaceAll("[\\[\\] ]", ""))));
        }
        if (!rows.isEmpty()) {
            TablePrinter.print(
                    out, List.of("TOPIC", "PARTITION", "START-OFFSET", "END-OFFSET", "ABORTED-TXNS", "REPLICAS"), rows);
        }
    }

    private List<String> restored(BackupIndex index) {
        List<RemoteLogRestore.Survey> surveys =
                plan.backup().logs().stream().map(VerifiedBackup.Log::survey).toList();
        List<String> lines = new ArrayList<>(List.of(
                "topics: %d, tiered partitions: %d, objects: %d, bytes: %d"
                        .formatted(
                                userTopics().count(),
                                surveys.size(),
                                surveys.stream()
                                        .mapToLong(RemoteLogRestore.Survey::objects)
                                        .sum(),
                                surveys.stream()
                                        .mapToLong(RemoteLogRestore.Survey::bytes)
                                        .sum()),
                "groups: %d, offsets: %d, of which %d were beyond their partition's restored end"
                        .formatted(groups.groupCount(), groups.offsetCount(), groups.loweredCount()),
                "ACLs: %d, quotas: %d, secrets: %d"
                        .formatted(
                                index.getRecordsList().stream()
                                        .filter(MetadataRecord::hasAcl)
                                        .count(),
                                index.getRecordsList().stream()
                                        .filter(MetadataRecord::hasClientQuota)
                                        .count(),
                                hasSecrets ? index.getSecretDescriptionsCount() : 0)));
        if (plan.backup().hasCopyOf(ReservedTopics.SCHEMAS)) {
            lines.add("records of _schemas: " + plan.backup().schemas().size());
        }
        return lines;
    }

    private Stream<RestorePlan.Topic> userTopics() {
        return plan.topics().values().stream().filter(topic -> !topic.isInternal());
    }

    private List<String> notRestored(BackupIndex index) {
        List<String> lines = new ArrayList<>();
        userTopics()
                .filter(topic -> !plan.backup().hasCopyOf(topic.name()))
                .forEach(topic -> addMissingRecords(topic, lines));
        index.getDeletedTopicsList()
                .forEach(name -> lines.add("the deleted topic " + name + ": it cannot be undeleted"));
        if (!hasSecrets) {
            String reason = index.hasSecrets() ? "--without-secrets" : "the source had no remote.log.backup.secret";
            index.getSecretDescriptionsList().stream()
                    .distinct()
                    .forEach(secret -> lines.add(secret + " (" + reason + ")"));
        }
        index.getRecordsList().stream()
                .map(MetadataRecord::getConfig)
                .filter(config -> RestoredMetadata.isOfOldBroker(config, plan.cluster()))
                .forEach(config -> lines.add("the config %s of %s: it is tied to the old brokers"
                        .formatted(config.getKey(), config.getResourceName())));
        return lines;
    }

    private static void addMissingRecords(RestorePlan.Topic topic, List<String> lines) {
        if (topic.logs().isEmpty()) {
            lines.add("the records of " + topic.name() + ": it was not tiered, and comes back empty");
            return;
        }
        for (int index = 0; index < topic.replicas().size(); index++) {
            VerifiedBackup.@Nullable Log log = topic.logs().get(index);
            String name = topic.name() + "-" + index;
            if (log == null) {
                lines.add("the records of " + name + ": it had no remote log, and comes back empty");
            } else if (log.partition().getHighWatermark() < 0) {
                lines.add("any records of %s from offset %d on: it had no leader at the cut"
                        .formatted(name, topic.endOffset(index)));
            } else if (log.partition().getHighWatermark() > topic.endOffset(index)) {
                lines.add("offsets %d to %d of %s: they were not uploaded"
                        .formatted(topic.endOffset(index), log.partition().getHighWatermark() - 1, name));
            }
        }
    }

    private Stream<String> notes(Duration age) {
        List<String> notes = new ArrayList<>();
        if (!plan.placement().keepsAssignments() && plan.placement().racks().isEmpty()) {
            notes.add(
                    "the number of brokers differs, so replicas are assigned in turn, without regard to racks; kafka-balance.sh spreads them");
        }
        if (userTopics()
                .anyMatch(topic -> topic.name().equals(ReservedTopics.SCHEMAS)
                        && topic.logs().isEmpty()
                        && !plan.backup().hasCopyOf(topic.name()))) {
            notes.add(
                    "_schemas comes back empty: import the schemas with their ids, or the restored records cannot be decoded");
        }
        if (ClusterLevel.of(plan.backup().index().getRecordsList()) < ClusterLevel.LATEST) {
            notes.add(RetiredFeatures.FINALIZED);
        }
        if (plan.options().takeOver()) {
            notes.add("the new cluster deletes the objects and backups of %s: that cluster must never run again"
                    .formatted(BackupCatalog.name(plan.backup().index().getRoot())));
        }
        referencedClusters()
                .forEach(name -> notes.add(
                        "the new cluster reads objects of %s and never deletes them. If that cluster still runs, it may: use --copy"
                                .formatted(name)));
        if (age.compareTo(NOTABLE_AGE) > 0) {
            notes.add("the backup is %d days old, and retention counts that time".formatted(age.toDays()));
        }
        return notes.stream();
    }

    private SortedSet<String> referencedClusters() {
        SortedSet<String> names = new TreeSet<>();
        if (!plan.options().copy()) {
            for (VerifiedBackup.Log log : plan.backup().logs()) {
                log.survey().directories().stream()
                        .filter(directory ->
                                !SourceHandover.inherited(log, plan.options()).contains(directory))
                        .forEach(directory -> names.add(directory.substring(0, directory.indexOf('/'))));
            }
        }
        return names;
    }

    /** User names may contain any character. */
    private void section(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println(heading + ":");
            lines.forEach(line -> out.println("  " + TerminalText.printable(line)));
        }
    }
}
