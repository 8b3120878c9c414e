package io.odradek.tools.mirror.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A log is written as one word per offset: {@code a1} has key a and value 1, {@code a-} is a tombstone, {@code .} is an
 * unused offset, and {@code _} is an offset before the log start.
 */
class PartitionComparisonTest {
    private static final PagedLongArray.Pages HEAP = () -> LongBuffer.allocate(PagedLongArray.PAGE_LONGS);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        keep    | a . . b . c | a b c       | ''
        keep    | a b c       | a c         | 1 missing at 1
        keep    | a b c       | b c         | 1 missing at 0
        keep    | a b c       | a           | 2 behind at 1
        keep    | a a a       | a a         | 1 behind at 2
        keep    | a b1 c      | a b2 c      | 1 changed at 1
        keep    | a b c       | a b a b c   | 2 duplicates at 2
        keep    | a b         | a b a b     | 2 duplicates at 2
        keep    | a b         | a b a       | 1 reordered at 2
        keep    | a b c d     | a b b d     | 1 missing at 2, 1 duplicates at 2
        keep    | a b a b c   | a b c       | 2 source-duplicates at 2
        keep    | a b c d     | a c b d     | 1 reordered at 2
        keep    | a . b       | a x b y     | 1 extra at 2, 1 appended at 3
        keep    | _ _ c d     | a b c d     | 2 older at 2
        keep    | _ a b       | a a b       | 1 older at 1
        keep    | _ c d       | a b c d     | 1 extra at 1, 1 older at 1
        keep    | _ _ c1 d    | _ _ c2 d    | 1 missing at 2, 1 older at 2
        keep    | a b c       | _ _ c       | 2 missing at 0
        expire  | a b c       | _ _ c       | 2 expired at 0
        expire  | a b c       | _ c         | 1 missing at 1, 1 expired at 0
        keep    | a1 b a2     | . b a2      | 1 missing at 0
        compact | a1 . a2 b2  | . b1 a2 b2  | 2 compacted at 0
        compact | a1 b a2     | b a2        | 1 superseded at 0
        compact | a1 b a2     | a3 b a2     | 1 changed at 0
        compact | a1 b a2     | a1 . a2     | 1 missing at 1
        compact | . a1 b      | . a2 b      | 1 missing at 1, 1 compacted at 1
        compact | a1 a- b     | . . b       | 2 compacted at 0
        compact | a1 a- b     | a1 . b      | 1 missing at 1
        compact | . . b       | a1 b        | 1 extra at 2
        compact | a1 b        | . b a2      | 1 appended at 2, 1 compacted at 0
        live    | a b c d     | a b c       | ''
        live    | a b c d     | a           | 1 behind at 1
        live    | a b c d     | a b d       | 1 missing at 2
        import  | a . b       | a b         | 1 offsets at 2
        """)
    void everyUnpairedRecordIsClassified(String terms, String source, String target, String expected) {
        assertEquals(
                expected,
                compare(terms, source, target).findings("").stream()
                        .map(f -> f.count() + " " + f.kind() + " at " + f.sourceOffset())
                        .collect(Collectors.joining(", ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        keep    | a . . b . | a b       | 0 1 1 1 2 2
        keep    | a b c     | a b a b c | 0 1 4 5
        keep    | a b       | a b x y   | 0 1 2
        keep    | a a . a   | a a a     | 0 1 2 2 3
        keep    | _ _ c     | a b c     | 2 2 2 3
        keep    | _ _       | a b       | 2 2 2
        expire  | a b c     | _ b c     | -1 1 2 3
        compact | a1 b a2   | . b a2    | 1 1 2 3
        """)
    void eachOffsetIsTranslatedToItsRecord(String terms, String source, String target, String expected) {
        var translator = new OffsetTranslator(compare(terms, source, target), false);
        assertEquals(
                expected,
                LongStream.rangeClosed(0, log(source).end())
                        .mapToObj(offset -> "" + translator.translate(offset).orElse(-1))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void committedOffsetIsCheckedByItsRecord() {
        var translator = new OffsetTranslator(compare("keep", "a . b c", "a b . c"), false);
        assertEquals(Optional.empty(), translator.mismatch(3, 2));
        assertTrue(translator.mismatch(2, 2).orElseThrow().contains("skip 1 record"));
        assertTrue(translator.mismatch(3, 0).orElseThrow().contains("read 2 records again"));
        assertTrue(translator.mismatch(4, 9).orElseThrow().contains("outside of the log"));
    }

    @Test
    void longRepeatsAndLossesAreDistinguished() {
        String source = words(0, 60_000);
        var comparison = compare("keep", source, words(0, 30_000) + words(5_000, 40_000) + words(55_000, 60_000));
        assertEquals(
                List.of(15_000L, 25_000L),
                comparison.findings("").stream().map(MirrorFinding::count).toList());
        assertEquals(15_000, comparison.countOf(FindingKind.MISSING));
    }

    /**
     * Tries all pairs of logs with three offsets: those that pass have the same records or, if compacted, the same
     * final values.
     */
    @Test
    void noUnequalLogsPass() {
        List<String> logs = List.of("");
        for (int length = 0; length < 3; length++) {
            logs = logs.stream()
                    .flatMap(log -> Stream.of("a1 ", "a2 ", "a- ", "b1 ", ". ").map(log::concat))
                    .toList();
        }
        for (String source : logs) {
            for (String target : logs) {
                Supplier<String> both = () -> source + "| " + target;
                assertEquals(
                        source.replace(". ", "").equals(target.replace(". ", "")),
                        passes("keep", source, target),
                        both);
                assertTrue(!passes("compact", source, target) || table(source).equals(table(target)), both);
            }
        }
    }

    private static boolean passes(String terms, String source, String target) {
        // Such short logs use only the start of a page.
        var comparison = compare(terms, source, target, () -> LongBuffer.allocate(32));
        return Stream.of(FindingKind.values())
                .allMatch(kind -> kind.category() == FindingKind.Category.NOTE || comparison.countOf(kind) == 0);
    }

    private static Map<Character, String> table(String log) {
        var table = new HashMap<Character, String>();
        Stream.of(log.split(" ")).forEach(word -> table.put(word.charAt(0), word));
        table.values().removeIf(word -> word.equals(".") || word.endsWith("-"));
        return table;
    }

    private static String words(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> "k" + n + " ").collect(Collectors.joining());
    }

    private static PartitionComparison compare(String terms, String source, String target) {
        return compare(terms, source, target, HEAP);
    }

    private static PartitionComparison compare(String terms, String source, String target, PagedLongArray.Pages pages) {
        RecordDigests original = log(source, pages);
        var held = new ComparisonCriteria(
                terms.equals("live") ? 2 : original.end(),
                terms.equals("compact"),
                terms.equals("expire") ? 10 : 1_000,
                terms.equals("import"));
        return new PartitionComparison(
                new RecordAlignment(original, log(target, pages), true, pages), held, 100, pages);
    }

    private static RecordDigests log(String text) {
        return log(text, HEAP);
    }

    private static RecordDigests log(String text, PagedLongArray.Pages pages) {
        List<String> words = List.of(text.split(" "));
        var digests = new RecordDigests(words.lastIndexOf("_") + 1L, pages);
        for (int offset = 0; offset < words.size(); offset++) {
            String word = words.get(offset);
            if (Character.isLetter(word.charAt(0))) {
                digests.add(offset, word.charAt(0), word.endsWith("-") ? RecordDigests.NULL : word.hashCode(), 0, 1);
            }
        }
        digests.advanceTo(words.size());
        return digests;
    }
}
