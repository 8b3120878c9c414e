package io.odradek.wire.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class SpecMergerTest {
    @Test
    void eachVersionHasTheFieldsOfTheSpecificationThatDefinesIt() {
        MessageSpec merged = merge(
                spec("2-3", field("A", "0+"), field("C", "3+")),
                spec("0-2", field("A", "1+"), field("B", "0-1"), field("C", "2+")));
        assertEquals(VersionSet.parse("0-3"), merged.versions());
        List<FieldSpec> fields = merged.root().fields();
        assertEquals(
                List.of("A", "B", "C"), fields.stream().map(FieldSpec::name).toList());
        // Version 2 comes from the current specification, which has no C in it, whatever the legacy one says.
        assertEquals(VersionSet.parse("1-3"), fields.get(0).present());
        assertEquals(VersionSet.parse("0-1"), fields.get(1).present());
        assertEquals(VersionSet.parse("3"), fields.get(2).present());
    }

    @Test
    void aRemovedMessageComesFromTheLegacySpecificationAlone() {
        MessageSpec merged = merge(spec("none"), spec("0-1", field("A", "0+")));
        assertEquals(VersionSet.parse("0-1"), merged.versions());
        assertNull(SpecMerger.merge(spec("none"), spec("none")));
    }

    @Test
    void aFieldThatChangedItsTypeStopsTheBuild() {
        JsonNode current = spec("1", field("A", "0+"));
        JsonNode legacy = spec("0", field("A", "0+").replace("int32", "int64"));
        assertThrows(IllegalStateException.class, () -> SpecMerger.merge(current, legacy));
    }

    @Test
    void aFieldThatMovedStopsTheBuild() {
        JsonNode current = spec("1", field("A", "0+"), field("B", "0+"));
        JsonNode legacy = spec("0", field("B", "0+"), field("A", "0+"));
        assertThrows(IllegalStateException.class, () -> SpecMerger.merge(current, legacy));
    }

    private static MessageSpec merge(JsonNode current, JsonNode legacy) {
        return Objects.requireNonNull(SpecMerger.merge(current, legacy));
    }

    private static String field(String name, String versions) {
        return "{'name': '%s', 'type': 'int32', 'versions': '%s'}".formatted(name, versions);
    }

    private static JsonNode spec(String versions, String... fields) {
        String json = "{'type': 'data', 'name': 'M', 'validVersions': '%s', 'flexibleVersions': 'none', 'fields': [%s]}"
                .formatted(versions, String.join(",", fields));
        return SpecJar.JSON.readTree(json.replace('\'', '"'));
    }
}
