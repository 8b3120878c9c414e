package io.odradek.common.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RegexListTest {
    @Test
    void commasAndTheirSpacesBecomeAlternatives() {
        assertEquals("a|b c|(d)|\\(|[(]|e{1,2}|", RegexList.asAlternatives("a,b c , (d),\\(,[(],\te{1,2},"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a\\,b", "\\Qa,b\\E", "[],]", "[[:alpha:],]", "[\\],]", "(a,b)", "a{2,}", "a,?b", "a, *b", "[a,"
            })
    void aCommaThatBelongsToAnExpressionStays(String expression) {
        assertEquals(expression, RegexList.asAlternatives(expression));
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "[", "\\Q", "{1", "[:a"})
    void aLongInputNeedsNeitherMuchStackNorMuchTime(String part) {
        String expression = part.repeat(500_000);
        assertEquals(expression, RegexList.asAlternatives(expression));
    }
}
