package io.odradek.tools.restore;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Chooses the generation of a restored cluster, from which its offsets, schema ids, producer ids and epochs follow. It is
 * above that of every cluster in the bucket, because clients may have used an earlier restore of the same backup.
 *
 * @param roots the clusters' directories
 * @param highest the highest generation of any backup
 * @param unknown the number of restored clusters that have no backup to show theirs
 */
record BucketGenerations(Set<String> roots, int highest, int unknown) {

    static BucketGenerations of(BackupCatalog catalog) {
        Set<String> roots = new HashSet<>(catalog.directories(""));
        int highest = 0;
        int unknown = 0;
        for (String root : roots) {
            List<BackupKey> backups = catalog.backups(root);
            if (!backups.isEmpty()) {
                highest = Math.max(
                        highest, RecoveryGeneration.ofOffset(backups.getFirst().id()));
            } else if (RestoredIdentity.isRoot(root)) {
                unknown++;
            }
        }
        return new BucketGenerations(roots, highest, unknown);
    }

    /**
     * If another node has begun this restore, its generation applies.
     *
     * @param surviving the generation of the backup
     * @param rootOf the new cluster's directory if it had a given generation
     */
    int choose(int surviving, IntFunction<String> rootOf) {
        int generation = IntStream.rangeClosed(surviving + 1, RecoveryGeneration.MAX)
                .filter(candidate -> roots.contains(rootOf.apply(candidate)))
                .findFirst()
                .orElse(Math.max(surviving, highest) + unknown + 1);
        if (generation > RecoveryGeneration.MAX) {
            throw new CommandException(
                    "The clusters in this bucket have been restored or recovered too often: delete the directories of restored clusters that are no longer used.");
        }
        return generation;
    }
}
