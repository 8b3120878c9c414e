package io.odradek.tools.restore;

import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the source's directories for {@code --take-over}: restored partitions inherit some, and the rest is purged. */
final class SourceHandover {

    private SourceHandover() {}

    /** The directories in which the partition's new leader deletes the objects that it no longer needs. */
    static List<String> inherited(VerifiedBackup.Log log, RestoreOptions options) {
        return options.takeOver() && !options.copy() ? owned(log).toList() : List.of();
    }

    /** Excludes the directories of earlier clusters to which the source only refers. */
    private static Stream<String> owned(VerifiedBackup.Log log) {
        RemoteLogHeadRecord head = log.partition().getHead();
        return Stream.concat(Stream.of(head.getDirectory()), head.getInheritedDirectoriesList().stream());
    }

    /** The directories that the new cluster deletes once it has a backup of its own. */
    static Set<String> purged(BackupCatalog catalog, VerifiedBackup backup, RestoreOptions options) {
        Set<String> purged = new TreeSet<>();
        if (!options.takeOver()) {
            return purged;
        }
        String root = backup.index().getRoot();
        purged.add(root + "backups/");
        purged.addAll(backup.index().getAdoptedDirectoriesList());
        if (options.copy()) {
            purged.add(root + "topics/");
            backup.logs().stream()
                    .flatMap(SourceHandover::owned)
                    .filter(directory -> !directory.startsWith(root))
                    .forEach(purged::add);
            return purged;
        }
        Set<String> inherited =
                backup.logs().stream().flatMap(SourceHandover::owned).collect(Collectors.toSet());
        for (String topic : catalog.directories(root + "topics/")) {
            catalog.directories(topic).stream()
                    .filter(directory -> !inherited.contains(directory))
                    .forEach(purged::add);
        }
        return purged;
    }
}
