package io.odradek.common.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PropertiesFileTest {
    private static final String TEXT = "# Köln\r\nnode.id=1\r\nbroker.rack=Garderobe\r\n\r\n";
    private static final Map<String, String> EXPECTED = Map.of("node.id", "1", "broker.rack", "Garderobe");

    @TempDir
    private Path directory;

    private static Properties parse(byte[] bytes) throws IOException {
        return PropertiesFile.parse(ByteBuffer.wrap(bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void utf8IsReadAndUtf16IsRefusedWithAndWithoutAMark(String mark) throws IOException {
        assertEquals(EXPECTED, parse((mark + TEXT).getBytes(StandardCharsets.UTF_8)));
        for (Charset other : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            IOException refused = assertThrows(IOException.class, () -> parse((mark + TEXT).getBytes(other)));
            assertEquals("it is not in UTF-8: save the file as UTF-8", refused.getMessage());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "windows-1251", "GBK"})
    void aCommentMayBeInAnyEncoding(String charset) throws IOException {
        String comment = "  ! Köln, Кёльн, 科隆\\\n";
        assertEquals(EXPECTED, parse((comment + TEXT).getBytes(Charset.forName(charset))));
    }

    @Test
    void aValueInAnotherEncodingIsRefusedByItsKeyOrLine() {
        byte[] bytes = "# Köln\nnode.id=1\nbroker.rack=Köln".getBytes(StandardCharsets.ISO_8859_1);
        IOException refused = assertThrows(IOException.class, () -> parse(bytes));
        assertEquals("the setting broker.rack is not in UTF-8: save the file as UTF-8", refused.getMessage());
        refused = assertThrows(
                IOException.class, () -> TextFile.decode(ByteBuffer.wrap(bytes).position(7)));
        assertEquals("line 2 is not in UTF-8: save the file as UTF-8", refused.getMessage());
    }

    @Test
    void emptyAndMinimalFilesAreParsed() throws IOException {
        assertEquals(Map.of(), parse(new byte[0]));
        assertEquals(Map.of("a", ""), parse(new byte[] {'a'}));
        assertEquals(Map.of("a", "\uFFFD"), parse("a=\uFFFD".getBytes(StandardCharsets.UTF_8)));
    }

    private Properties resolved(String text) throws IOException {
        Properties properties = parse(text.getBytes(StandardCharsets.UTF_8));
        ConfigProviders.resolve(properties, Map.of("HOME", "/home/o$1\\")::get);
        return properties;
    }

    private static String provider(String name, String type) {
        return "config.providers=%s\nconfig.providers.%s.class=org.apache.kafka.common.config.provider.%sConfigProvider\n"
                .formatted(name, name, type);
    }

    @Test
    void configProviderReferencesAreResolved() throws IOException {
        assertEquals(
                "/home/o$1\\/a and /home/o$1\\ ${other:HOME} ${HOME}",
                resolved(provider("env", "EnvVar") + "x=${env:HOME}/a and ${env:HOME} ${other:HOME} ${HOME}")
                        .getProperty("x"));
        assertEquals(
                Map.of("x", "/home/o$1\\"),
                resolved(provider("env", "EnvVar") + "x=${env:HOME}"),
                "the providers' own keys are removed");
        Files.writeString(directory.resolve("secrets"), "password=spool\n");
        assertEquals(
                "spool",
                resolved(provider("f", "File") + "x=${f:" + directory + "/secrets:password}")
                        .getProperty("x"));
        assertEquals(
                "password=spool\n",
                resolved(provider("d", "Directory") + "x=${d:" + directory + ":secrets}")
                        .getProperty("x"));
        assertEquals("${env:HOME}", resolved("x=${env:HOME}").getProperty("x"));
    }

    @Test
    void anUnresolvableReferenceIsNamed() {
        assertEquals(
                "x refers to ${env:HOUSE}, but the environment has no HOUSE",
                refusal(provider("env", "EnvVar") + "x=${env:HOUSE}"));
        assertEquals(
                "x refers to ${f:/none:a}, but there is no file /none",
                refusal(provider("f", "File") + "x=${f:/none:a}"));
        assertEquals(
                "config.providers lists 'v', but config.providers.v.class is not set", refusal("config.providers=v"));
    }

    private String refusal(String text) {
        return String.valueOf(
                assertThrows(IOException.class, () -> resolved(text)).getMessage());
    }
}
