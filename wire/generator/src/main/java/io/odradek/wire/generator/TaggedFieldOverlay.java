package io.odradek.wire.generator;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Adds Odradek's own tagged fields to a message from the resource {@code overlay/<Message>.json}, which lists fields by
 * structure.
 */
final class TaggedFieldOverlay {
    private TaggedFieldOverlay() {}

    static MessageSpec apply(MessageSpec spec) throws IOException {
        JsonNode overlay;
        try (InputStream in = TaggedFieldOverlay.class.getResourceAsStream("/overlay/" + spec.name() + ".json")) {
            if (in == null) {
                return spec;
            }
            overlay = SpecJar.JSON.readTree(in);
        }
        SpecParser parser = SpecParser.forFieldsOf(spec);
        Map<String, StructSpec> structs = new LinkedHashMap<>(spec.structs());
        for (Map.Entry<String, JsonNode> entry : overlay.properties()) {
            StructSpec struct = spec.struct(entry.getKey());
            List<FieldSpec> fields = new ArrayList<>(struct.fields());
            for (JsonNode json : entry.getValue()) {
                FieldSpec field = parser.field(json);
                if (!field.tagged().equals(field.present()) || !field.isOverlay()) {
                    throw new IllegalStateException(
                            field.name() + ": an overlay may only add tagged fields from 10000 up");
                }
                fields.add(field);
            }
            structs.put(struct.name(), new StructSpec(struct.name(), fields, struct.reachable()));
        }
        return SpecMerger.with(spec, spec.versions(), spec.flexible(), structs);
    }
}
