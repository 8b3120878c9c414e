package io.odradek.broker.share.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.share.OffsetSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DelayedRecordsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void matchesAPlainListWhileGrowingAndShrinking(long seed) {
        Random random = new Random(seed);
        DelayedRecords delayed = new DelayedRecords();
        List<OffsetSpan<Long>> plain = new ArrayList<>();
        long next = 0;
        for (long now = 0; now < 3_000; now++) {
            for (int i = now % 1_000 < 300 ? random.nextInt(6) : 0; i > 0; i--) {
                long first = next + random.nextInt(3);
                OffsetSpan<Long> span = new OffsetSpan<>(first, first + random.nextInt(3), now + random.nextInt(800));
                delayed.add(span.first(), span.last(), span.value());
                plain.add(span);
                next = span.last() + 1;
            }
            if (random.nextInt(100) == 0) {
                long start = delayed.firstOr(next) + random.nextInt(10);
                delayed.removeBelow(start);
                plain.removeIf(span -> span.last() < start);
                plain.replaceAll(span -> new OffsetSpan<>(Math.max(start, span.first()), span.last(), span.value()));
            }
            long wallMs = now;
            List<OffsetSpan<Boolean>> due = new ArrayList<>();
            delayed.takeDue(wallMs, due::add);
            due.sort(Comparator.comparingLong(OffsetSpan::first));
            assertEquals(
                    plain.stream()
                            .filter(span -> span.value() <= wallMs)
                            .map(span -> new OffsetSpan<>(span.first(), span.last(), true))
                            .toList(),
                    due);
            plain.removeIf(span -> span.value() <= wallMs);
            assertEquals(plain.size(), delayed.size());
            assertEquals(plain.isEmpty() ? next : plain.getFirst().first(), delayed.firstOr(next));
            assertEquals(plain.stream().mapToLong(OffsetSpan::value).min().orElse(Long.MAX_VALUE), delayed.nextMs());
        }
    }
}
