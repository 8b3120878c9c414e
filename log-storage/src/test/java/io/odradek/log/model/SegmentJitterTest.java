package io.odradek.log.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchRules;
import io.odradek.log.clean.DeliveryRules;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.TimestampedOffset;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests {@code segment.jitter.ms}. */
final class SegmentJitterTest {

    @Test
    void segmentsRollEarlyByDifferentTimesWithinTheJitter() throws IOException {
        var log = new ScriptedLog();
        log.log().reconfigure(new LogConfig(1 << 20, 100, 100, BatchRules.DEFAULT, 1, 40, DeliveryRules.IMMEDIATE));
        for (int i = 0; i < 2000; i++) {
            log.nowMs++;
            log.put("a=1");
        }
        List<TimestampedOffset> starts = log.log().segmentStarts();
        var agesMs = new TreeSet<Long>();
        for (int i = 1; i < starts.size(); i++) {
            agesMs.add(starts.get(i).offset() - starts.get(i - 1).offset() - 1);
        }
        assertTrue(agesMs.size() > 5 && agesMs.first() > 60 && agesMs.last() <= 100, agesMs::toString);
    }
}
