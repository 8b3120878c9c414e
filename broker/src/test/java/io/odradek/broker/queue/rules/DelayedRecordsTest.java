package io.odradek.broker.queue.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.share.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DelayedRecordsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theyBehaveAsAPlainListWhileTheyGrowAndShrink(long seed) {
        Random random = new Random(seed);
        DelayedRecords delayed = new DelayedRecords();
        List<Span<Long>> plain = new ArrayList<>();
        long next = 0;
        for (long now = 0; now < 3_000; now++) {
            for (int i = now % 1_000 < 300 ? random.nextInt(6) : 0; i > 0; i--) {
                long first = next + random.nextInt(3);
                Span<Long> span = new Span<>(first, first + random.nextInt(3), now + random.nextInt(800));
                delayed.add(span.first(), span.last(), span.value());
                plain.add(span);
                next = span.last() + 1;
            }
            if (random.nextInt(100) == 0) {
                long start = delayed.firstOr(next) + random.nextInt(10);
                delayed.removeBelow(start);
                plain.removeIf(span -> span.last() < start);
                plain.replaceAll(span -> new Span<>(Math.max(start, span.first()), span.last(), span.value()));
            }
            long wallMs = now;
            List<Span<Boolean>> due = new ArrayList<>();
            delayed.takeDue(wallMs, due::add);
            due.sort(Comparator.comparingLong(Span::first));
            assertEquals(
                    plain.stream()
                            .filter(span -> span.value() <= wallMs)
                            .map(span -> new Span<>(span.first(), span.last(), true))
                            .toList(),
                    due);
            plain.removeIf(span -> span.value() <= wallMs);
            assertEquals(plain.size(), delayed.size());
            assertEquals(plain.isEmpty() ? next : plain.getFirst().first(), delayed.firstOr(next));
            assertEquals(plain.stream().mapToLong(Span::value).min().orElse(Long.MAX_VALUE), delayed.nextMs());
        }
    }
}
