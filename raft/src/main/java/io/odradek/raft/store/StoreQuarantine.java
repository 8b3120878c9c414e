package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.raft.quorum.LogEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Moves the files of a corrupt store into its subdirectory {@code quarantine}, so that the node can copy the leader's
 * log. {@link LogEndFile} records where the old log ended, and the node votes as if it still had it (protocol-aware
 * recovery, Alagappan et al., FAST 2018). A crash at any point leaves a store that opens or can be quarantined again.
 * Blocking.
 */
public final class StoreQuarantine {
    private static final String NAME = "quarantine";

    private StoreQuarantine() {}

    /**
     * Returns false, and changes nothing, if the node could not rejoin the quorum safely afterwards.
     *
     * @param ownsDirectoryId whether the store generates the voter's directory id; a voter that has lost its vote
     *     needs a new one
     */
    public static boolean apply(Disk disk, Path directory, CorruptStoreException cause, boolean ownsDirectoryId)
            throws IOException {
        Optional<LogEnd> end = LogEndFile.read(disk, directory).map(LogEndFile.Content::end);
        boolean identityLost =
                cause.file().endsWith(VoteFile.NAME) || cause.file().endsWith(DirectoryIdFile.NAME);
        if (end.isEmpty() || cause.isOfNewerVersion() || (identityLost && !ownsDirectoryId)) {
            return false;
        }
        LogEndFile.markLost(disk, directory, end.get());
        Path quarantine = directory.resolve(NAME);
        disk.createDirectories(quarantine);
        disk.syncDirectory(directory);
        // Newest first, so that what is left is always a prefix.
        for (Path file : disk.list(directory).reversed()) {
            String name = String.valueOf(file.getFileName());
            if (name.endsWith(SegmentedRaftLog.SUFFIX)
                    || (name.startsWith("snapshot-") && !name.endsWith(SnapshotFiles.STATIC_VOTERS_SUFFIX))) {
                disk.rename(file, quarantine.resolve(name));
                disk.syncDirectory(quarantine);
                disk.syncDirectory(directory);
            }
        }
        if (identityLost) {
            disk.delete(directory.resolve(DirectoryIdFile.NAME));
            disk.syncDirectory(directory);
            new VoteFile(disk, directory).write(new VoteFile.Vote(end.get().term(), -1, Voter.NO_DIRECTORY));
        }
        return true;
    }

    /** Deletes the quarantined files of a store that is complete again. */
    static void purge(Disk disk, Path directory) throws IOException {
        Path quarantine = directory.resolve(NAME);
        if (disk.isDirectory(quarantine)) {
            for (Path file : disk.list(quarantine)) {
                disk.delete(file);
            }
            disk.delete(quarantine);
        }
    }
}
