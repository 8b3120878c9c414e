package io.odradek.controller.image.tiering;

import com.google.protobuf.ByteString;
import io.odradek.log.remote.ManifestRef;
import io.odradek.log.remote.RemoteKey;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import java.util.List;

/**
 * The committed state of one partition's remote log. Immutable, and of constant size.
 *
 * @param directory the key prefix of its objects, ending with a slash
 * @param startOffset the start offset of the whole log; never falls, and may exceed {@link #endOffset}
 * @param generation rises by 1 with each commit of a manifest
 * @param untieredEnd the leader's log end offset at the activation; {@link #UNKNOWN_END} after a restore or a
 *     quorum recovery, but {@link #RECOVERED} until the first commit after that recovery
 * @param inheritedDirectories the directories of other clusters that a restored log has taken over, and may delete in
 * @param uncleanOffset the end offset at the last unclean election before the last commit; -1 if unknown. From there on,
 *     the objects of earlier leaders may have records that the election has given up
 * @param repairedGeneration that of the last commit that may have put back keys that were garbage
 */
public record RemoteLogHead(
        String directory,
        long startOffset,
        long generation,
        ManifestRef manifest,
        RemoteCompaction compaction,
        long untieredEnd,
        List<String> inheritedDirectories,
        long uncleanOffset,
        long repairedGeneration) {

    public static final long UNKNOWN_END = -1;
    public static final long RECOVERED = -2;

    public RemoteLogHead {
        inheritedDirectories = List.copyOf(inheritedDirectories);
    }

    /** A remote log without objects. */
    public static RemoteLogHead empty(String directory, long startOffset, long untieredEnd) {
        return new RemoteLogHead(
                directory,
                startOffset,
                0,
                ManifestRef.empty(startOffset, -1),
                RemoteCompaction.NONE,
                untieredEnd,
                List.of(),
                -1,
                0);
    }

    /** Exclusive; never falls. */
    public long endOffset() {
        return manifest.endOffset();
    }

    /** The leader epoch at {@code endOffset - 1}, or -1. */
    public int endEpoch() {
        return manifest.endEpoch();
    }

    /** Whether the bucket has any offset that is not deleted. */
    public boolean hasRecords() {
        return !manifest.isEmpty() && endOffset() > startOffset;
    }

    public long cleanedTo() {
        return compaction.cleanedTo();
    }

    /**
     * Whether a quorum recovery may have rolled this head back. Its manifest may then be deleted, and objects that it
     * does not reference may be the only copy of their records.
     */
    public boolean isRecovered() {
        return untieredEnd == RECOVERED;
    }

    /** Where uploads continue. Every offset below it is in the bucket or deleted. */
    public long nextUploadOffset() {
        return Math.max(startOffset, endOffset());
    }

    public RemoteLogHead withStartOffset(long offset) {
        return new RemoteLogHead(
                directory,
                offset,
                generation,
                manifest,
                compaction,
                untieredEnd,
                inheritedDirectories,
                uncleanOffset,
                repairedGeneration);
    }

    /** Sets {@link #uncleanOffset} if no leader from that epoch on has changed the manifest. */
    public RemoteLogHead afterUncleanElection(int leaderEpoch) {
        boolean isFirst =
                RemoteKey.parse(manifest.key()).map(RemoteKey::leaderEpoch).orElse(0) < leaderEpoch;
        return new RemoteLogHead(
                directory,
                startOffset,
                generation,
                manifest,
                compaction,
                untieredEnd,
                inheritedDirectories,
                isFirst ? endOffset() : uncleanOffset,
                repairedGeneration);
    }

    /** Whether every key that was garbage for {@code earlier} has been garbage ever since. */
    public boolean onlyDroppedKeysSince(RemoteLogHead earlier) {
        return directory.equals(earlier.directory)
                && !earlier.isRecovered()
                && repairedGeneration <= earlier.generation
                && earlier.generation <= generation;
    }

    /** The next generation, after a commit that is no repair. */
    public RemoteLogHead next(ManifestRef newManifest, RemoteCompaction newCompaction) {
        return next(newManifest, newCompaction, false);
    }

    public RemoteLogHead next(ManifestRef newManifest, RemoteCompaction newCompaction, boolean repair) {
        long newUntieredEnd = isRecovered() ? UNKNOWN_END : untieredEnd;
        return new RemoteLogHead(
                directory,
                startOffset,
                generation + 1,
                newManifest,
                newCompaction,
                newUntieredEnd,
                inheritedDirectories,
                uncleanOffset,
                repair ? generation + 1 : repairedGeneration);
    }

    /** Whether this head resulted from committing these values on {@code expectedGeneration}. */
    public boolean isCommitOf(long expectedGeneration, ManifestRef committed, RemoteCompaction committedCompaction) {
        return generation == expectedGeneration + 1
                && manifest.equals(committed)
                && compaction.equals(committedCompaction);
    }

    /** @throws IllegalArgumentException if the manifest reference is malformed */
    public static RemoteLogHead fromProto(RemoteLogHeadRecord record) {
        return new RemoteLogHead(
                record.getDirectory(),
                record.getStartOffset(),
                record.getGeneration(),
                ManifestRef.fromBytes(record.getManifest().toByteArray()),
                RemoteCompaction.fromProto(record.getCompaction()),
                record.getUntieredEnd(),
                record.getInheritedDirectoriesList(),
                record.hasUncleanOffset() ? record.getUncleanOffset() : -1,
                record.hasRepairedGeneration() ? record.getRepairedGeneration() : record.getGeneration());
    }

    public RemoteLogHeadRecord toProto() {
        return RemoteLogHeadRecord.newBuilder()
                .setDirectory(directory)
                .setStartOffset(startOffset)
                .setGeneration(generation)
                .setManifest(ByteString.copyFrom(manifest.toBytes()))
                .setCompaction(compaction.toProto())
                .setUntieredEnd(untieredEnd)
                .addAllInheritedDirectories(inheritedDirectories)
                .setUncleanOffset(uncleanOffset)
                .setRepairedGeneration(repairedGeneration)
                .build();
    }
}
