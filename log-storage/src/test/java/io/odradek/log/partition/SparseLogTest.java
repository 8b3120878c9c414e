package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.io.SimDisk;
import io.odradek.log.io.SimulatedCrash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower copies a compacted log whose offsets are further apart than a segment can span. */
final class SparseLogTest {
    private static final Path DIRECTORY = Path.of("/t-0");

    private static PartitionLog open(SimDisk disk, OpenInfo info) throws LogException {
        return PartitionLog.open(disk, DIRECTORY, LogConfig.DEFAULT, info, 0);
    }

    private static ByteBuffer batches(long first, long second, long step, int count) {
        return Batches.join(LongStream.concat(
                        LongStream.of(first), LongStream.range(0, count).map(i -> second + i * step))
                .mapToObj(offset -> Batches.builder(1, "x".repeat(500))
                        .baseOffset(offset)
                        .leaderEpoch(1)
                        .build())
                .toArray(ByteBuffer[]::new));
    }

    @ParameterizedTest
    @CsvSource({"0, 2000000000, 20000000", "0, 2147483647, 1", "0, 2147483649, 3000000000", "9000000000, 9000000001, 1"
    })
    void everyRecordCanBeReadAfterEitherKindOfRestart(long first, long second, long step) throws IOException {
        var disk = new SimDisk(new SplittableRandom(1));
        ByteBuffer batches = batches(first, second, step, 51);
        List<String> expected = Batches.render(batches.duplicate());
        PartitionLog log = open(disk, OpenInfo.UNKNOWN);
        log.appendAsFollower(batches, 0);
        assertEquals(expected, Batches.readAll(log, 0));
        log.integrity().confirm();
        log.close(true);
        for (OpenInfo info : List.of(new OpenInfo(true, log.recoveryPoint(), 0), OpenInfo.UNKNOWN)) {
            disk.crash();
            log = open(disk, info);
            assertEquals(List.of(), log.integrity().findings());
            assertEquals(expected, Batches.readAll(log, 0));
        }
        assertEquals(log.logEndOffset(), log.retentionStartOffset(new Retention(10, -1), log.logEndOffset(), 100));
        assertEquals(first + 1, log.truncateTo(second));
    }

    @Test
    void aPowerCutLeavesAPrefix() throws IOException {
        List<String> all = Batches.render(batches(0, 3_000_000_000L, 1_500_000_000, 3));
        boolean finished = false;
        for (int n = 0; !finished; n++) {
            var disk = new SimDisk(new SplittableRandom(n));
            PartitionLog log = open(disk, OpenInfo.UNKNOWN);
            disk.crashAtOperation(disk.operations() + 1 + n / 8);
            try {
                log.appendAsFollower(batches(0, 3_000_000_000L, 1_500_000_000, 3), 0);
                finished = true;
            } catch (SimulatedCrash _) {
                disk.crash();
                PartitionLog recovered = open(disk, OpenInfo.UNKNOWN);
                assertEquals(
                        all.stream()
                                .filter(record -> Long.parseLong(record.substring(0, record.indexOf('@')))
                                        < recovered.logEndOffset())
                                .toList(),
                        Batches.readAll(recovered, 0));
            }
        }
    }
}
