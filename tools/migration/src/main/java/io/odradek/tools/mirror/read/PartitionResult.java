package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.compare.MirrorFinding;
import io.odradek.tools.mirror.compare.RecordDigests;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The result of comparing a {@link PartitionPair}.
 *
 * @param equal the number of records found on both sides
 * @param translated for each group, the correct offset on the target, if there is one
 * @param lastCopied the source offset of the last equal record
 */
public record PartitionResult(
        PartitionPair pair,
        ReadSummary source,
        ReadSummary target,
        long equal,
        Map<String, Long> translated,
        OptionalLong lastCopied,
        List<MirrorFinding> findings) {
    /** The offset range read from one side, the number of records in it, and their checksums. */
    public record ReadSummary(long start, long end, long records, long keys, long values, long headers) {
        static final ReadSummary NOTHING = new ReadSummary(0, 0, 0, 0, 0, 0);

        static ReadSummary of(RecordDigests digests, long count) {
            return new ReadSummary(
                    digests.start(),
                    digests.offset(count),
                    count,
                    digests.checksum(RecordDigests.Field.KEY, count),
                    digests.checksum(RecordDigests.Field.VALUE, count),
                    digests.checksum(RecordDigests.Field.HEADERS, count));
        }
    }

    static PartitionResult unreadable(PartitionPair pair, String reason) {
        var finding =
                new MirrorFinding(FindingKind.UNREAD, pair.source().partition().toString(), reason);
        return new PartitionResult(
                pair, ReadSummary.NOTHING, ReadSummary.NOTHING, 0, Map.of(), OptionalLong.empty(), List.of(finding));
    }
}
