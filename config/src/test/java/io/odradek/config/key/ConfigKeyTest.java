package io.odradek.config.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.BrokerKeys;
import io.odradek.config.NetKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.security.AuthorizerKeys;
import io.odradek.config.security.SecurityKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConfigKeyTest {
    private static Stream<ConfigKey<?>> all() {
        return Stream.concat(
                BrokerKeys.all().values().stream(),
                TopicKeys.all().values().stream().map(ResourceKey::key));
    }

    @Test
    void everyKeyIsDocumentedAndHasACanonicalDefault() {
        assertTrue(all().count() > 150);
        all().forEach(key -> {
            assertFalse(key.doc().isBlank(), key.name());
            assertFalse(key.rule().range().isBlank(), key.name());
            String text = key.defaultText();
            if (text != null) {
                assertEquals(text, key.normalize(text), key.name());
            }
        });
    }

    @Test
    void aListMayBeInBrackets() {
        ConfigKey<?> cleanup = TopicKeys.CLEANUP_POLICY.key();
        assertEquals("compact,delete", cleanup.normalize(" [compact, delete] "));
        assertEquals("delete", cleanup.normalize("[delete]"));
        assertTrue(cleanup.problem("[compact").isPresent());
        assertEquals("PLAINTEXT://[::1]:9092", NetKeys.LISTENERS.normalize("PLAINTEXT://[::1]:9092"));
    }

    /** A normalized value must parse to the same value on every node. */
    @Test
    void normalizedValuesRoundTrip() {
        for (String text :
                new String[] {"7", " 42\u0001", "TRUE", "a, b ,,c", "0:1,*", "0.50", "gzip", "\u00a0x\ufeff", ""}) {
            all().forEach(key -> {
                if (key.problem(text).isEmpty()) {
                    String normal = key.normalize(text);
                    assertEquals(Optional.empty(), key.problem(normal), key.name());
                    assertEquals(normal, key.normalize(normal), key.name());
                }
            });
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "retention.ms|500\u0001|500",
                "retention.ms|\u00a01000\ufeff|1000",
                "retention.ms|+0100|100",
                "cleanup.policy|Compact, delete,compact|compact,delete",
                "compression.type|ZSTD|zstd",
                "message.timestamp.type|logappendtime|LogAppendTime",
                "unclean.leader.election.enable|True|true",
                "min.cleanable.dirty.ratio|.50|0.5",
            })
    void userInputIsNormalized(String name, String input, String normalized) {
        ResourceKey<?> key = TopicKeys.all().get(name);
        assertEquals(normalized, key == null ? "no such key" : key.key().normalize(input));
    }

    @Test
    void anErrorNamesKeyValueAndRuleOnOneLine() {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> ReplicationKeys.NUM_PARTITIONS.parse("a\nb\u202e"))
                        .getMessage());
        assertEquals("num.partitions is 'a\\u000ab': it must be a whole number, 1 or more.", message);
        assertEquals(
                Optional.of("it must be 17 at most."), TopicKeys.LZ4_LEVEL.key().problem("18"));
    }

    @Test
    void aStoredValueThatIsInvalidCountsAsAbsent() {
        assertEquals(1, ReplicationKeys.NUM_PARTITIONS.in(Map.of("num.partitions", "x")));
        assertEquals(6, ReplicationKeys.NUM_PARTITIONS.in(Map.of("num.partitions", "6 ")));
    }

    /** Apache Kafka rejects a principal without a type; User is the only sensible reading. */
    @Test
    void superUsersDefaultToThePrincipalTypeUser() {
        assertEquals(List.of("User:admin", "User:CN=a,O=b"), SecurityKeys.SUPER_USERS.parse(" admin; User:CN=a,O=b ;"));
        assertEquals("User:admin", SecurityKeys.SUPER_USERS.normalize("admin"));
        assertEquals(List.of(), SecurityKeys.SUPER_USERS.parse(""));
    }

    @Test
    void theStandardAuthorizerAloneHasNoAdministrator() {
        String key = "authorizer.class.name";
        assertTrue(AuthorizerKeys.hasNoAdministrator(Map.of(key, AuthorizerKeys.STANDARD)));
        assertFalse(AuthorizerKeys.hasNoAdministrator(Map.of(key, "com.example.Authorizer")));
        assertFalse(
                AuthorizerKeys.hasNoAdministrator(Map.of(key, AuthorizerKeys.STANDARD, "super.users", "User:admin")));
        assertFalse(AuthorizerKeys.hasNoAdministrator(
                Map.of(key, AuthorizerKeys.STANDARD, "allow.everyone.if.no.acl.found", "true")));
    }
}
