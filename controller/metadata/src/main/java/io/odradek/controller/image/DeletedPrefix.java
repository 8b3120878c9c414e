package io.odradek.controller.image;

import io.odradek.wire.control.metadata.DeletedPrefixRecord;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records at the start of a partition that have been deleted, and that no replica may serve although it has missed that: those below
 * {@code offset} that were written up to {@code leaderEpoch}. After an unclean election, later epochs may have new records at these offsets.
 */
public record DeletedPrefix(long offset, int leaderEpoch) {
    /** A partition has a second one only after an unclean election has moved its log end below the first. */
    static final int PER_PARTITION_MAX = 4;

    private boolean covers(DeletedPrefix other) {
        return offset >= other.offset && leaderEpoch >= other.leaderEpoch;
    }

    /** Returns {@code others} with this one, and without those that it covers. At the limit, the oldest is dropped. */
    public List<DeletedPrefix> addTo(List<DeletedPrefix> others) {
        if (offset <= 0 || others.stream().anyMatch(other -> other.covers(this))) {
            return others;
        }
        return Stream.concat(Stream.of(this), others.stream().filter(other -> !covers(other)))
                .sorted(Comparator.comparingInt(DeletedPrefix::leaderEpoch).reversed())
                .limit(PER_PARTITION_MAX)
                .toList();
    }

    static List<DeletedPrefix> fromProto(List<DeletedPrefixRecord> records) {
        return records.isEmpty()
                ? List.of()
                : records.stream()
                        .map(record -> new DeletedPrefix(record.getOffset(), record.getLeaderEpoch()))
                        .toList();
    }

    public static List<DeletedPrefixRecord> toProto(List<DeletedPrefix> prefixes) {
        return prefixes.stream()
                .map(prefix -> DeletedPrefixRecord.newBuilder()
                        .setOffset(prefix.offset)
                        .setLeaderEpoch(prefix.leaderEpoch)
                        .build())
                .toList();
    }
}
