package io.odradek.broker.coordinator.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class OffsetSpanMapTest {
    private static final int OFFSETS = 40;
    private static final int NONE = 0;

    @Test
    void agreesWithAnArray() {
        for (long seed = 1; seed <= 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            OffsetSpanMap<Integer> offsetSpanMap = new OffsetSpanMap<>();
            int[] model = new int[OFFSETS];
            for (int step = 0; step < 100; step++) {
                change(offsetSpanMap, model, random);
                String where = "seed %d, step %d; ./test broker OffsetSpanMapTest".formatted(seed, step);
                int from = random.nextInt(OFFSETS);
                int to = random.nextInt(from, OFFSETS);
                assertEquals(spansOf(model, 0, OFFSETS - 1), offsetSpanMap.all(), where);
                assertEquals(spansOf(model, from, to), offsetSpanMap.within(from, to), where);
                assertEquals(
                        Arrays.stream(model).filter(value -> value != NONE).count(), offsetSpanMap.offsets(), where);
            }
        }
    }

    private static void change(OffsetSpanMap<Integer> offsetSpanMap, int[] model, SplittableRandom random) {
        int first = random.nextInt(OFFSETS);
        int last = Math.min(OFFSETS - 1, first + random.nextInt(8));
        int value = random.nextInt(4);
        if (random.nextInt(20) == 0) {
            offsetSpanMap.removeBelow(first);
            Arrays.fill(model, 0, first, NONE);
            return;
        }
        if (value == NONE) {
            offsetSpanMap.remove(first, last);
        } else {
            offsetSpanMap.put(first, last, value);
        }
        Arrays.fill(model, first, last + 1, value);
    }

    private static List<OffsetSpan<Integer>> spansOf(int[] model, int from, int to) {
        List<OffsetSpan<Integer>> spans = new ArrayList<>();
        int first = from;
        for (int i = from; i <= to; i++) {
            if (i == to || model[i + 1] != model[i]) {
                if (model[i] != NONE) {
                    spans.add(new OffsetSpan<>(first, i, model[i]));
                }
                first = i + 1;
            }
        }
        return spans;
    }
}
