package io.odradek.wire.apache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.ReflectiveCodec;
import io.odradek.wire.TestSeeds;
import io.odradek.wire.apache.CodecComparison.Pair;
import org.junit.jupiter.api.Test;

/** Compares every message in every version with the classes that Apache generates from the same specifications. */
final class SameBytesAsApacheTest {
    private static final int ROUNDS = 12;

    private static final long SEED = TestSeeds.choose(SameBytesAsApacheTest.class);

    @Test
    void everyCurrentVersionHasTheSameBytesAndFieldNames() {
        Oracle oracle = Oracles.current();
        CodecComparison comparison = new CodecComparison(oracle, SEED);
        int versions = 0;
        for (String message : Oracles.messages(Oracles.CURRENT_JAR)) {
            Oracle.Versions theirs = oracle.versions(message);
            for (int v = theirs.min(); v <= theirs.max(); v++, versions++) {
                for (int round = 0; round < ROUNDS; round++) {
                    comparison.roundTrip(message, (short) v, round);
                }
            }
            assertEquals(theirs.max(), ReflectiveCodec.constant(message, "MAX_VERSION"), message);
        }
        assertTrue(versions > 500, "only " + versions + " versions compared");
    }

    @Test
    void everyDroppedVersionHasTheSameBytesAsInTheLegacyRelease() {
        Oracle oracle = Oracles.legacy();
        Oracle current = Oracles.current();
        CodecComparison comparison = new CodecComparison(oracle, SEED);
        var currentMessages = Oracles.messages(Oracles.CURRENT_JAR);
        int versions = 0;
        for (String message : Oracles.messages(Oracles.LEGACY_JAR)) {
            if (message.startsWith("ListClientMetricsResources")) {
                continue; // The former name of a message that the current release covers.
            }
            Oracle.Versions theirs = oracle.versions(message);
            int last = currentMessages.contains(message)
                    ? Math.min(current.versions(message).min() - 1, theirs.max())
                    : theirs.max();
            for (int v = theirs.min(); v <= last; v++, versions++) {
                for (int round = 0; round < ROUNDS; round++) {
                    comparison.roundTrip(message, (short) v, round);
                }
                assertEquals(theirs.min(), ReflectiveCodec.constant(message, "MIN_VERSION"), message);
            }
        }
        // 29 versions of client requests, 26 from the ZooKeeper era and 4 of share groups, all with their responses,
        // plus one of the request header.
        assertEquals(2 * (29 + 26 + 4) + 1, versions);
    }

    @Test
    void aMessageWrittenInAnotherVersionLosesOrRefusesTheSameFields() {
        Oracle oracle = Oracles.current();
        CodecComparison comparison = new CodecComparison(oracle, SEED);
        int written = 0;
        int refused = 0;
        for (String message : Oracles.messages(Oracles.CURRENT_JAR)) {
            Oracle.Versions theirs = oracle.versions(message);
            for (int v = theirs.min(); v <= theirs.max(); v++) {
                for (int round = 0; round < 3; round++) {
                    Pair pair = comparison.roundTrip(message, (short) v, round);
                    for (int other = theirs.min(); other <= theirs.max(); other++) {
                        if (comparison.otherVersion(message, pair, (short) other)) {
                            written++;
                        } else {
                            refused++;
                        }
                    }
                }
            }
        }
        assertTrue(written > 1000 && refused > 1000, written + " written, " + refused + " refused");
    }

    @Test
    void builderDefaultsMatchApaches() {
        Oracle oracle = Oracles.current();
        CodecComparison comparison = new CodecComparison(oracle, SEED);
        for (String message : Oracles.messages(Oracles.CURRENT_JAR)) {
            Oracle.Versions theirs = oracle.versions(message);
            Pair pair = comparison.defaults(message);
            for (int v = theirs.min(); v <= theirs.max(); v++) {
                comparison.otherVersion(message, pair, (short) v);
            }
        }
    }
}
