package io.odradek.wire.generator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Parses one message's JSON specification into a {@link MessageSpec}, restricted to some of its versions. */
final class SpecParser {
    private final VersionSet wanted;
    private final VersionSet flexible;
    private final Map<String, StructSpec> structs = new LinkedHashMap<>();

    private SpecParser(VersionSet wanted, VersionSet flexible) {
        this.wanted = wanted;
        this.flexible = flexible;
    }

    static VersionSet validVersions(JsonNode json) {
        return VersionSet.parse(json.get("validVersions").asString());
    }

    /** Parses only the versions in {@code limit}. */
    static MessageSpec parse(JsonNode json, VersionSet limit) {
        VersionSet wanted = validVersions(json).and(limit);
        VersionSet flexible =
                VersionSet.parse(json.get("flexibleVersions").asString()).and(wanted);
        String name = json.get("name").asString();
        SpecParser parser = new SpecParser(wanted, flexible);
        // Reserves the first position in the map; its fields are known only at the end.
        parser.structs.put(name, new StructSpec(name, List.of(), wanted));
        parser.struct(name, json.path("fields"));
        for (JsonNode common : json.path("commonStructs")) {
            parser.struct(common.get("name").asString(), common.get("fields"));
        }
        Set<String> listeners = new LinkedHashSet<>();
        json.path("listeners").forEach(l -> listeners.add(l.asString()));
        return new MessageSpec(
                name,
                MessageSpec.Kind.valueOf(
                        json.get("type").asString().toUpperCase(Locale.ROOT).replace('-', '_')),
                json.path("apiKey").asInt(-1),
                wanted,
                flexible,
                json.path("latestVersionUnstable").asBoolean(false),
                listeners,
                parser.structs);
    }

    private void struct(String name, JsonNode fields) {
        List<FieldSpec> parsed = new ArrayList<>();
        for (JsonNode json : fields) {
            FieldSpec field = field(json);
            parsed.add(field);
            if (json.has("fields")) {
                String inner = structName(field.type());
                if (structs.containsKey(inner)) {
                    throw new IllegalStateException("two structures " + inner + " in one message");
                }
                struct(inner, json.get("fields"));
            }
        }
        structs.put(name, new StructSpec(name, parsed, wanted));
    }

    FieldSpec field(JsonNode json) {
        FieldType type = FieldType.parse(json.get("type").asString());
        // A tagged field may omit its versions, which default to its tagged versions.
        String tagged = json.path("taggedVersions").asString("none");
        VersionSet present = versions(json, "versions", tagged).and(wanted);
        return new FieldSpec(
                capitalized(json.get("name").asString()),
                type,
                present,
                versions(json, "nullableVersions", "none").and(present),
                VersionSet.parse(tagged).and(present),
                versions(json, "flexibleVersions", "0+").and(flexible),
                json.path("tag").asInt(-1),
                defaultText(json, type),
                json.path("ignorable").asBoolean(false));
    }

    /** A parser of single fields to add to an existing message. */
    static SpecParser forFieldsOf(MessageSpec spec) {
        return new SpecParser(spec.versions(), spec.flexible());
    }

    /** Some specifications start their field names with a lowercase letter. */
    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static VersionSet versions(JsonNode json, String key, String fallback) {
        return VersionSet.parse(json.path(key).asString(fallback));
    }

    private static @Nullable String defaultText(JsonNode json, FieldType type) {
        String text = json.path("default").asString("");
        // Record data has no empty value, so its default is always null.
        return text.equals("null") || type == FieldType.Scalar.RECORDS ? null : text;
    }

    private static String structName(FieldType type) {
        return switch (type) {
            case FieldType.Ref ref -> ref.struct();
            case FieldType.Array array -> structName(array.element());
            case FieldType.Scalar scalar -> throw new IllegalStateException(scalar + " cannot have fields");
        };
    }
}
