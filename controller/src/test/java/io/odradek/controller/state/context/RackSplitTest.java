package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RackSplitTest {
    /** Each letter is the rack of one broker, from id 0, and a dash is none. Rack a is kept first. */
    @ParameterizedTest
    @CsvSource({
        "aabb,   02 03 12 13,       23",
        "aabb,   02 13,             23",
        "aabb,   02 03,             ''",
        "aabb,   02 12,             ''",
        "aabb,   01 23,             ''",
        "aabbcc, 24 35,             45",
        "aabbcc, 02 13 04 15,       01",
        "aaaabb, 04 15 24,          45",
        "aaaabb, 04 15,             ''",
        "--bb,   02 03 12 13,       ''"
    })
    void dropsWholeRacksAndOnlyIfMostBrokersOfBothAreAffected(String racks, String links, String dropped) {
        var split = new RackSplit(
                IntStream.range(0, racks.length())
                        .boxed()
                        .collect(Collectors.toMap(
                                id -> id, id -> racks.substring(id, id + 1).replace("-", ""))),
                Comparator.naturalOrder());
        assertEquals(
                ids(dropped),
                split.brokersToDrop(
                        Stream.of(links.split(" ", -1)).map(RackSplitTest::ids).collect(Collectors.toSet())));
    }

    private static Set<Integer> ids(String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').collect(Collectors.toSet());
    }
}
