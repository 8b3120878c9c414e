package io.odradek.common.rack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LeaderPreferenceTest {
    /** Brokers 0 to 3 are in racks a to d. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NONE                   | none              | [0, 1, 2, 3]",
                "racks:d,b              | racks:d,b         | [1, 3, 0, 2]",
                "Ordered_Racks : d , b  | ordered_racks:d,b | [3, 1, 0, 2]",
                "racks:zone:1           | racks:zone:1      | [0, 1, 2, 3]"
            })
    void sortsReplicasByRack(String text, String canonical, String sorted) {
        LeaderPreference preference = LeaderPreference.parse(text);
        assertEquals(canonical, preference.toString());
        assertEquals(
                sorted,
                preference
                        .sort(List.of(0, 1, 2, 3), id -> "abcd".substring(id, id + 1))
                        .toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a,b", "racks", "racks:", "racks:a,", "racks:a,a", "rack:a", "none:a"})
    void refusesOtherText(String text) {
        assertThrows(IllegalArgumentException.class, () -> LeaderPreference.parse(text));
    }
}
