package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JaasEntryTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"anna\" password=\"a;b\";",
                "PlainLoginModule REQUIRED\n  username=anna\n  password='a;b'\n;\n",
                "  PlainLoginModule required username = \"anna\" password=\"a\\;b\" ; "
            })
    void acceptsCommonFormatting(String text) {
        assertEquals(
                Map.of("username", "anna", "password", "a;b"),
                JaasEntry.parse(text).options());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "M required \"user_a@example.com\"=\"x\" 'user_b c'='y';",
                "/* first */ M /* ; */ required // a=\"hidden\"\r\n b=\"x\" /* c=\"hidden\" */ ; // last",
                "M required / a=\"hidden\"\n b=\"//kept/*too*/\";",
                "M required a=true/* c */b=word// c\n c = /* c */ \"x\";",
                "M optional a=\"\\n\\t\\\\\\\"\\101\\7\\477\\q\" b='it\\'s';",
                "\"M\" sufficient user_änna=\"ö\" a.b-c$=x_1 a=\"\" a=\"last\";"
            })
    void isReadAsApacheKafkaReadsIt(String text) {
        var apache = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text)));
        assertEquals(JaasEntry.of(apache.configurationEntries().getFirst()), JaasEntry.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1234", "/etc/x", "p@ss"})
    void anUnquotedValueThatIsNoWordIsRefusedAsByApacheKafka(String value) {
        String text = "M required a=" + value + ";";
        assertThrows(IllegalArgumentException.class, () -> JaasEntry.parse(text));
        assertThrows(
                RuntimeException.class,
                () -> JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text))));
    }

    @Test
    void quotesAndBackslashesArePartOfPasswords() {
        assertEquals(
                Map.of("password", "a\"b\\c"),
                JaasEntry.parse("M required password=\"a\\\"b\\\\c\";").options());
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
    void errorMessagesContainNoSecrets(String text) {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> JaasEntry.parse(text))
                .getMessage());
        assertFalse(message.contains("secret"), message);
    }
}
