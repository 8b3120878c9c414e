package io.odradek.controller.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.controller.image.PartitionImage.DeletedPrefix;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeletedPrefixTest {
    @Test
    void aPrefixReplacesOnlyThoseThatItCovers() {
        var first = new DeletedPrefix(100, 5);
        var afterUncleanElection = new DeletedPrefix(50, 7);
        List<DeletedPrefix> both = afterUncleanElection.addTo(List.of(first));
        assertEquals(List.of(afterUncleanElection, first), both);
        assertEquals(both, new DeletedPrefix(80, 5).addTo(both));
        assertEquals(List.of(new DeletedPrefix(100, 7)), new DeletedPrefix(100, 7).addTo(both));
    }

    @Test
    void theNewestAreKept() {
        List<DeletedPrefix> prefixes = List.of();
        for (int epoch = 1; epoch <= 40; epoch++) {
            prefixes = new DeletedPrefix(100 - epoch, epoch).addTo(prefixes);
        }
        assertEquals(
                List.of(40, 39, 38, 37),
                prefixes.stream().map(DeletedPrefix::leaderEpoch).toList());
    }
}
