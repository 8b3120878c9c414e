package io.odradek.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JaasLineTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"anna\" password=\"a;b\";",
                "PlainLoginModule REQUIRED\n  username=anna\n  password='a;b'\n;\n",
                "  PlainLoginModule required username = \"anna\" password=\"a\\;b\" ; "
            })
    void isReadAsPeopleWriteIt(String text) {
        assertEquals(
                Map.of("username", "anna", "password", "a;b"),
                JaasLine.parse(text).options());
    }

    @Test
    void quotesAndBackslashesArePartOfPasswords() {
        assertEquals(
                Map.of("password", "a\"b\\c"),
                JaasLine.parse("M required password=\"a\\\"b\\\\c\";").options());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "username=\"anna\" password=\"secret\";",
                "PlainLoginModule username=\"anna\" password=\"secret\";",
                "PlainLoginModule required username=\"anna\" password=\"secret\"",
                "PlainLoginModule required username=\"anna\" password=\"secret;",
                "PlainLoginModule required \"secret\";",
                "PlainLoginModule required password=\"secret\"; Another required a=b;"
            })
    void whatIsWrongIsToldWithoutSecrets(String text) {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> JaasLine.parse(text))
                .getMessage());
        assertFalse(message.contains("secret"), message);
    }
}
