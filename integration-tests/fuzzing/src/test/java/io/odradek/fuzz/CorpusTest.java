package io.odradek.fuzz;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Replays every input that ever broke a parser, every seed, and single-byte mutations of the seeds. */
final class CorpusTest {
    private static final Corpus CORPUS = new Corpus(Path.of("corpus"));

    /** Only a guard against an endless loop. */
    private static final Duration HANG = Duration.ofMinutes(2);

    /** Bytes that are interesting as lengths, counts and types. */
    private static final byte[] BYTES = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff};

    /** The number of mutations for all seeds of one parser together. */
    private static final int MUTATIONS = 5000;

    @TestFactory
    Stream<DynamicTest> everyParserSurvivesItsCorpus() {
        return FuzzedParsers.ALL.stream()
                .map(parser -> DynamicTest.dynamicTest(
                        parser.name(), () -> assertTimeoutPreemptively(HANG, () -> replay(parser))));
    }

    private static void replay(FuzzedParser parser) throws Exception {
        for (ByteString input : CORPUS.inputs(parser)) {
            check(parser, input.toByteArray(), Base64.getEncoder().encodeToString(input.toByteArray()));
        }
        List<byte[]> seeds = parser.seeds().all();
        // At least one seed must parse successfully.
        parser.body().parse(seeds.getFirst().clone());
        for (int i = 0; i < seeds.size(); i++) {
            check(parser, seeds.get(i), "seed " + i);
            checkMutations(parser, seeds.get(i), "seed " + i, MUTATIONS / seeds.size());
        }
    }

    /** Checks the input truncated, and with one byte replaced, at as many positions as {@code count} allows. */
    private static void checkMutations(FuzzedParser parser, byte[] input, String name, int count) {
        int step = Math.max(1, input.length * (BYTES.length + 1) / Math.max(1, count));
        for (int at = 0; at < input.length; at += step) {
            check(parser, Arrays.copyOf(input, at), name + " truncated at " + at);
            for (byte other : BYTES) {
                byte[] changed = input.clone();
                changed[at] = other;
                check(parser, changed, name + " with " + other + " at " + at);
            }
        }
    }

    private static void check(FuzzedParser parser, byte[] input, String name) {
        try {
            FuzzInvariants.check(parser, input);
        } catch (Exception | Error e) {
            throw new AssertionError(parser + " fails on " + name, e);
        }
    }

    @Test
    void theCorpusIsSmallAndAllOfItIsReplayed() throws IOException {
        Set<Path> known = FuzzedParsers.ALL.stream().map(CORPUS::of).collect(Collectors.toSet());
        long bytes = 0;
        try (Stream<Path> files = Files.list(CORPUS.directory())) {
            for (Path file : files.toList()) {
                assertTrue(known.contains(file), file + " belongs to no parser");
                bytes += Files.size(file);
            }
        }
        assertTrue(bytes < 300_000, bytes + " bytes");
    }
}
