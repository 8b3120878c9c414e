package io.odradek.config.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.BrokerKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerArgumentsTest {
    @TempDir
    private Path directory;

    private String write(String text) throws IOException {
        return Files.writeString(directory.resolve("s.properties"), text).toString();
    }

    private static String refusal(String... args) {
        return String.valueOf(assertThrows(
                        ConfigException.class, () -> ServerArguments.parse(args).config())
                .getMessage());
    }

    @Test
    void argumentsAreReadAndOverridden() throws IOException {
        String file = write("# comment\nnode.id=1\nlog.dirs = /a \n");
        assertEquals(
                Map.of("node.id", "7", "log.dirs", "/a", "x", "a=b"),
                ServerArguments.parse(file, "--override", "node.id=7", "--override=x=a=b")
                        .properties());
    }

    @Test
    void invalidArgumentsAreRejected() throws IOException {
        String file = write("node.id=1\n");
        assertTrue(refusal().startsWith("No configuration file"));
        assertTrue(refusal(file, "--overide", "a=b").startsWith("Unrecognized option: --overide"));
        assertTrue(refusal(file, "--override").startsWith("Missing argument for option: override"));
        assertTrue(refusal(file, "a=b").startsWith("Unexpected argument 'a=b'"));
        assertTrue(refusal(file, "--override", "novalue").startsWith("--override expects key=value"));
        assertTrue(refusal(file + ".missing").endsWith("does not exist."));
    }

    @Test
    void aRefusalNamesEveryInvalidValueWithThePlaceWhereItIsSet() throws IOException {
        String file = write("""
                log.retention.hours=24
                log.retention.hours=17520 # two years
                #log.retention.hours=1
                  log.retention.ms : 6.3072e+10
                log.cleanup.policy compacted
                delete.topic.enable="false"
                num.partitions=2
                log.retention.huors=1 # an unknown key
                """.replace("\n", "\r\n"));
        assertEquals("""
                FILE, line 6: delete.topic.enable is '"false"': it must be true or false. Remove the quotes.
                FILE, line 5: log.cleanup.policy is 'compacted': it must be a list of compact, delete.
                FILE, line 2: log.retention.hours is '17520 # two years': it must be a whole number, -1 or more. \
                A comment needs a line of its own.
                FILE, line 4: log.retention.ms is '6.3072e+10': it must be a whole number, -1 or more.
                --override: num.partitions is 'two': it must be a whole number, 1 or more.""", refusal(file, "--override", "num.partitions=two").replace(file, "FILE"));
    }

    @Test
    void everyKeyRefusesAMalformedValue() throws IOException {
        List<ConfigKey<?>> keys = new ArrayList<>(BrokerKeys.all().values());
        BrokerKeys.all().keySet().stream()
                .flatMap(name -> Stream.ofNullable(BrokerKeys.find("listener.name.client." + name)))
                .forEach(keys::add);
        for (ConfigKey<?> key : keys) {
            for (String value : malformedValues(key)) {
                String file = write("# A comment\n" + key.name() + "=" + value + "\n");
                String message = assertThrows(
                                ConfigException.class,
                                () -> ServerArguments.parse(file).config(),
                                key.name() + "=" + value)
                        .toString();
                assertTrue(message.contains(file + ", line 2: " + key.name()), message);
            }
        }
    }

    @Test
    void aCordonMustNameALogDirectory() throws IOException {
        String file = write("log.dirs=/a,/b\ncordoned.log.dirs=/b/,/c\n");
        assertTrue(refusal(file).startsWith(file + ", line 2: cordoned.log.dirs contains '/c'"));
        assertEquals(
                List.of(), ServerArguments.parse(file).problems(Map.of("log.dir", "/c", "cordoned.log.dirs", "/c/,*")));
    }

    @Test
    void aRetentionOfZeroIsRefusedUnlessAnotherKeyOverridesIt() {
        for (String key : List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours")) {
            assertEquals(Set.of(key), BrokerConfig.problems(Map.of(key, "0")).keySet());
        }
        assertEquals(Map.of(), BrokerConfig.problems(Map.of("log.retention.hours", "0", "log.retention.minutes", "5")));
    }

    @Test
    void aKeyWithAnInvisibleCharacterIsRefused() throws IOException {
        for (String key : List.of("log.retention.hours\u00a0", "\u200blog.retention.hours")) {
            String file = write("node.id=1\n" + key + "=17520\n");
            assertTrue(refusal(file).startsWith(file + ", line 2: log.retention.hours"), key);
        }
    }

    @Test
    void anAddressIsNeverFreeText() {
        List<String> lenient = BrokerKeys.all().values().stream()
                .filter(key -> key.doc().contains("host:port")
                        && !key.is(ConfigKey.Trait.WITHOUT_EFFECT)
                        && key.problem("localhost:9404 # why").isEmpty())
                .map(ConfigKey::name)
                .toList();
        assertEquals(List.of(), lenient);
    }

    @Test
    void onlyAPasswordMayLookLikeAComment() {
        List<String> lenient = BrokerKeys.all().values().stream()
                .filter(key -> !key.sensitive() && !key.is(ConfigKey.Trait.WITHOUT_EFFECT))
                .map(ConfigKey::name)
                .filter(name ->
                        BrokerConfig.problems(Map.of(name, "User:a # moved")).isEmpty())
                .toList();
        assertEquals(List.of(), lenient);
        assertEquals(
                Map.of(),
                BrokerConfig.problems(Map.of("super.users", "User:CN=Broker #1", "ssl.key.password", "a #b")));
    }

    /** Empty only for a key that takes any text. */
    private static List<String> malformedValues(ConfigKey<?> key) {
        String valid = key.defaultText() == null ? "1" : key.defaultText();
        List<String> typed = List.of(valid + " # why", '"' + valid + '"', "no", "7d", "1,000", "", "9".repeat(20));
        return switch (key.type()) {
            case BOOLEAN, SHORT, INT, LONG -> typed;
            case DOUBLE -> List.of(valid + " # why", '"' + valid + '"', "no", "0,5", "", "NaN");
            default -> {
                List<String> refused = Stream.concat(typed.stream(), Stream.of("a b:c@/(=", "://"))
                        .filter(value -> key.problem(value).isPresent())
                        .toList();
                assertFalse(
                        refused.isEmpty()
                                && !key.rule().range().matches("text|a list|.*users? such as .*|.* or another type .*"),
                        () -> key.name() + " takes any text, but must be "
                                + key.rule().range());
                yield key.sensitive() || key.is(ConfigKey.Trait.WITHOUT_EFFECT) || key.equals(NodeKeys.CONFIG_PROVIDERS)
                        ? refused
                        : Stream.concat(refused.stream(), Stream.of("\"a\"", "'a'", "a # why"))
                                .toList();
            }
        };
    }

    @Test
    void aRemovedSettingIsRefusedUnlessItAsksForTodaysBehaviour() {
        String key = "rest.proxy.produce.compatibility";
        assertEquals(Set.of(key), BrokerConfig.problems(Map.of(key, "0.3.0")).keySet());
        assertEquals(Map.of(), BrokerConfig.problems(Map.of(key, "confluent")));
    }
}
