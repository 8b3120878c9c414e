package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class SortedOffsetsTest {
    @Test
    void behavesLikeATreeSet() {
        var random = new SplittableRandom(1);
        var offsets = new SortedOffsets();
        var model = new TreeSet<Long>();
        for (int step = 0; step < 5_000; step++) {
            long offset = random.nextLong(12);
            if (random.nextInt(3) == 0) {
                offsets.add(offset);
                model.add(offset);
            } else {
                assertEquals(model.remove(offset), offsets.remove(offset));
            }
            long from = random.nextLong(-1, 13);
            long to = random.nextLong(-1, 13);
            assertEquals(model.contains(from), offsets.contains(from));
            assertEquals(Objects.requireNonNullElse(model.floor(from), -1L), offsets.floor(from));
            assertEquals(model.isEmpty() ? -1 : model.last(), offsets.last());
            assertEquals(model.stream().filter(one -> one >= from && one < to).toList(), offsets.between(from, to));
        }
    }
}
