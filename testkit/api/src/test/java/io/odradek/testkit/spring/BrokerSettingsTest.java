package io.odradek.testkit.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.DefaultResourceLoader;

/** Broker properties as tests for {@code @EmbeddedKafka} write them. A semicolon separates the array's elements. */
final class BrokerSettingsTest {
    private static BrokerSettings settings(Map<String, ?> attributes) {
        EmbeddedOdradek annotation =
                MergedAnnotation.of(EmbeddedOdradek.class, attributes).synthesize();
        return BrokerSettings.of(
                annotation, BrokerPropertiesReader.read(annotation, text -> text, new DefaultResourceLoader()));
    }

    private static BrokerSettings settings(String properties) {
        return settings(Map.of("brokerProperties", properties.split(";")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=PLAINTEXT://localhost:9092;port=9092",
                "port = 9092 ;log.dir=target/kafka;broker.id=0;zookeeper.session.timeout.ms=1; ",
                "listeners=plaintext://:9092;port=1",
                "listeners=EXTERNAL://127.0.0.1:9092, CONTROLLER://localhost:0;advertised.listeners=EXTERNAL://localhost:9092",
                "listeners=B://:1,OUT://0.0.0.0:9092;inter.broker.listener.name=B;listener.security.protocol.map=OUT:PLAINTEXT"
            })
    void aListenerBecomesThePort(String properties) {
        assertEquals(new BrokerSettings(List.of(9092), Map.of("num.partitions", "2")), settings(properties));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "listeners=SSL://localhost:9092|SASL and TLS",
                "listeners=A://:0;listener.security.protocol.map=A:sasl_plaintext|SASL and TLS",
                "listeners=A://:1,B://:2|only one listener",
                "listeners=localhost:9092|NAME://HOST:PORT",
                "advertised.listeners=PLAINTEXT://kafka:9092|127.0.0.1",
                "listeners=PLAINTEXT://:1;advertised.listeners=PLAINTEXT://:2|differs",
                "port=${unresolved}|not a port number"
            })
    void listenersThatCannotBeHonouredAreRefused(String properties, String reason) {
        var refused = assertThrows(IllegalArgumentException.class, () -> settings(properties));
        assertTrue(refused.toString().contains(reason), refused::toString);
    }

    @Test
    void severalBrokersTakeTheirPortsFromTheAttribute() {
        assertEquals(List.of(), settings(Map.of("count", 3, "value", 3)).ports());
        assertEquals(
                List.of(7, 0),
                settings(Map.of("count", 2, "value", 2, "ports", new int[] {7, 0}))
                        .ports());
        assertThrows(
                IllegalArgumentException.class,
                () -> settings(Map.of("count", 2, "value", 2, "brokerProperties", "port=9092")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-8"})
    void aFileIsReadAsEditorsSaveIt(Charset charset, @TempDir Path directory) throws IOException {
        String text = (charset.equals(ISO_8859_1) ? "" : "\ufeff") + "broker.rack=Zürich \r\nnum.partitions=3\r\n";
        Path file = Files.writeString(directory.resolve("broker.properties"), text, charset);
        var read = settings(Map.of("brokerPropertiesLocation", "file:" + file, "brokerProperties", "num.partitions=4"));
        assertEquals(Map.of("broker.rack", "Zürich", "num.partitions", "4"), read.config());
    }

    @Test
    void aMissingFileIsNamed() {
        var refused = assertThrows(
                IllegalArgumentException.class,
                () -> settings(Map.of("brokerPropertiesLocation", "classpath:missing.properties")));
        assertTrue(refused.toString().contains("classpath:missing.properties"), refused::toString);
    }
}
