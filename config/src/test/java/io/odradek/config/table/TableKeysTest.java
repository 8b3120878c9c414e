package io.odradek.config.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableKeysTest {
    private static ConfigKey<?> key(String name) {
        return Objects.requireNonNull(TopicKeys.all().get("iceberg." + name)).key();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode | KEY_VALUE | key_value
            mode | value_schema_latest: protobuf_name = a.B , subject=:.c:s= | value_schema_latest:subject=:.c:s=,protobuf_name=a.B
            table | orders | kafka.orders
            table | lake.raw.order-s | lake.raw.order-s
            partition.spec | ( Days( ts ),bucket(16,a.b) , identity(c)) | (day(ts), bucket(16, a.b), c)
            partition.spec | hour(ts) | (hour(ts))
            partition.spec | hour, day | (hour, day)
            partition.spec | ( ) | ()
            """)
    void valuesAreNormalized(String name, String given, String normalized) {
        assertEquals(normalized, key(name).normalize(given));
        assertEquals(normalized, key(name).normalize(normalized));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode | true
            mode | key_value:subject=s
            mode | value_schema_latest:subjects=s
            table | a/b
            table | a..b
            partition.spec | (a,)
            partition.spec | (a b)
            partition.spec | (minute(ts))
            partition.spec | (bucket(0, id))
            partition.spec | (day(ts), hour(ts))
            partition.spec | (hour(ts)
            """)
    void othersAreRefused(String name, String given) {
        assertTrue(key(name).problem(given).isPresent());
    }
}
