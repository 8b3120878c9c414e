package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.Finding;
import io.odradek.tools.mirror.compare.Kind;
import io.odradek.tools.mirror.compare.Marks;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What became of a {@link PartitionPair}.
 *
 * @param equal records that were found on both sides
 * @param translated for each group, the right offset on the target, if there is one
 * @param lastCopied the source's offset of the last equal record
 */
public record Compared(
        PartitionPair pair,
        Read source,
        Read target,
        long equal,
        Map<String, Long> translated,
        OptionalLong lastCopied,
        List<Finding> findings) {
    /** The offsets that were read of one side, the number of records in them, and checksums. */
    public record Read(long start, long end, long records, long keys, long values, long headers) {
        static final Read NOTHING = new Read(0, 0, 0, 0, 0, 0);

        static Read of(Marks marks, long count) {
            return new Read(
                    marks.start(),
                    marks.offset(count),
                    count,
                    marks.checksum(Marks.Field.KEY, count),
                    marks.checksum(Marks.Field.VALUE, count),
                    marks.checksum(Marks.Field.HEADERS, count));
        }
    }

    static Compared unread(PartitionPair pair, String why) {
        var finding = new Finding(Kind.UNREAD, pair.source().partition().toString(), why);
        return new Compared(pair, Read.NOTHING, Read.NOTHING, 0, Map.of(), OptionalLong.empty(), List.of(finding));
    }
}
