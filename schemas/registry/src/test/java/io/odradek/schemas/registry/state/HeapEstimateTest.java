package io.odradek.schemas.registry.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.record.RecordReader;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeapEstimateTest {
    /** The sizes were measured on JDK 25 with compressed references. */
    @Test
    void coversItemsThatAreShortInJson() {
        assertCovers(149, "'metadata':{'tags':{", "'a':[]", "}}");
        assertCovers(91, "'metadata':{'sensitive':[", "1", "]}");
        assertCovers(245, "'ruleSet':{'domainRules':[", "{}", "]}");
    }

    @Test
    void aSchemasOwnPunctuationCountsAsText() {
        assertEquals(
                HeapEstimate.of(record("s", 1, "{'schema':'aaaaaaaaa'}")),
                HeapEstimate.of(record("s", 1, "{'schema':'\\'{[,]}\\\\'}")));
    }

    @Test
    void oneWideCharacterDoublesASubject() {
        assertTrue(HeapEstimate.of(record("€" + "s".repeat(10_000), 1, "{}")) > 20_000);
    }

    @Test
    void theReaderKeepsNoPropertyNames() {
        byte[] json = "{\"owner\":1}".getBytes(UTF_8);
        assertNotSame(
                RecordReader.parse(json, "one").object().fieldNames().next(),
                RecordReader.parse(json, "another").object().fieldNames().next());
    }

    @Test
    void theLastVersionOfAKeyNeedsNoMap() {
        RegistryState state = new RegistryState();
        RecordApplier applier = new RecordApplier(state);
        applier.apply(0, record("s", 1, "{'id':1,'schema':'a'}"));
        applier.apply(1, record("s", 2, "{'id':1,'schema':'a'}"));
        applier.apply(2, record("s", 1, null));
        Collection<StoredVersion> left = state.versions().byId().get(new ContextId(".", 1));
        assertInstanceOf(List.class, left);
        assertEquals(2, left.iterator().next().schema().version());
    }

    private static void assertCovers(int itemBytes, String start, String item, String end) {
        String value = "{" + start + String.join(",", Collections.nCopies(1000, item)) + end + "}";
        assertTrue(HeapEstimate.of(record("s", 1, value)) >= 1000 * itemBytes, item);
    }

    private static LogRecord record(String subject, int version, @Nullable String value) {
        String key = "{'keytype':'SCHEMA','subject':'" + subject + "','version':" + version + ",'magic':1}";
        return LogRecord.of(key.replace('\'', '"'), value == null ? null : value.replace('\'', '"'));
    }
}
