package io.odradek.broker.regex;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BoundedRegexTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a{500}){500}",
                "\\Q[\\E(a{500}){500}",
                "(a{500})\\Q\\E{500}",
                "a{500}(?i){500}",
                "(a{500}[[:alpha:](]){200}",
                "(a{500}[\\](]){200}"
            })
    void repeatsOfRepeatsAreRefusedHoweverTheyAreWritten(String regex) {
        var refused = assertThrows(IllegalArgumentException.class, () -> BoundedRegex.compile(regex));
        assertTrue(String.valueOf(refused.getMessage()).contains("too large"), refused::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders\\.\\d{1,4}", "(?i)\\QORDERS.\\E.*", "[[:alpha:].]{7}(12|13)"})
    void usualOnesMatch(String regex) {
        assertTrue(BoundedRegex.compile(regex).matches("orders.12"));
    }
}
