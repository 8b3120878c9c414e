package io.odradek.schemas.format.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.json.graph.SchemaLinker.Subschema;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The keywords of one subschema by their kind of value. A malformed one is an error if strict, and else is absent. */
record KeywordValues(SchemaLinker linker, Subschema subschema, Budget budget, boolean strict) {
    private static final BigDecimal COUNT_MAX = BigDecimal.valueOf(SchemaNode.UNLIMITED);

    boolean isStrict() {
        return strict;
    }

    /** Throws if strict. */
    void malformed(String keyword, String expected) throws InvalidSchemaException {
        if (strict) {
            throw new InvalidSchemaException(
                    "Invalid " + keyword + " at " + subschema.path() + ": expected " + expected);
        }
    }

    @Nullable
    JsonNode get(String keyword, Predicate<JsonNode> wellFormed, String expected) throws InvalidSchemaException {
        JsonNode value = subschema.place().json().get(keyword);
        if (value == null) {
            return null;
        }
        budget.spend(value.size());
        if (wellFormed.test(value)) {
            return value;
        }
        malformed(keyword, expected);
        return null;
    }

    @Nullable
    String text(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, JsonNode::isTextual, "a string");
        return value == null ? null : value.textValue();
    }

    @Nullable
    BigDecimal number(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, JsonNode::isNumber, "a number");
        return value == null ? null : value.decimalValue();
    }

    boolean flag(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, JsonNode::isBoolean, "true or false");
        return value != null && value.booleanValue();
    }

    int count(String keyword, int absent) throws InvalidSchemaException {
        JsonNode value = get(
                keyword,
                json -> JsonTypes.of(json) == JsonTypes.INTEGER
                        && json.decimalValue().signum() >= 0,
                "an integer of at least 0");
        return value == null ? absent : value.decimalValue().min(COUNT_MAX).intValue();
    }

    /** The members of a keyword whose value is an object. */
    Set<Map.Entry<String, JsonNode>> members(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, JsonNode::isObject, "an object");
        return value == null ? Set.of() : value.properties();
    }

    /** @param value the keyword's value, or a member of it */
    Set<String> names(String keyword, JsonNode value) throws InvalidSchemaException {
        budget.spend(value.size());
        Set<String> names = new LinkedHashSet<>();
        if (value.isArray() && value.valueStream().allMatch(JsonNode::isTextual)) {
            value.forEach(name -> names.add(name.textValue()));
        } else if (!value.isMissingNode()) {
            malformed(keyword, "an array of property names");
        }
        return names;
    }

    Map<String, JsonNode> byKey(Iterable<JsonNode> values) {
        Map<String, JsonNode> byKey = new LinkedHashMap<>();
        for (JsonNode value : values) {
            String key = JsonValues.key(value);
            budget.spend(key.length());
            byKey.put(key, value);
        }
        return byKey;
    }

    BoundedPattern pattern(String keyword, String text) throws InvalidSchemaException {
        BoundedPattern pattern = linker.pattern(text);
        if (pattern.defect() != null) {
            malformed(keyword, "a regular expression, but " + pattern.defect());
        }
        return pattern;
    }

    List<SchemaNode> reference(String keyword) throws InvalidSchemaException {
        String text = text(keyword);
        return text == null ? List.of() : List.of(linker.reference(subschema, keyword, text));
    }

    @Nullable
    SchemaNode schema(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, KeywordValues::isSchema, "a schema, which is an object or a boolean");
        return value == null
                ? null
                : linker.child(subschema, value, subschema.path().child(keyword));
    }

    List<SchemaNode> schemaList(String keyword) throws InvalidSchemaException {
        JsonNode value = get(keyword, JsonNode::isArray, "an array of schemas");
        List<SchemaNode> schemas = new ArrayList<>();
        for (int i = 0; value != null && i < value.size(); i++) {
            schemas.add(member(keyword, Integer.toString(i), value.get(i)));
        }
        return List.copyOf(schemas);
    }

    Map<String, SchemaNode> schemaMap(String keyword) throws InvalidSchemaException {
        Map<String, SchemaNode> schemas = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member : members(keyword)) {
            schemas.put(member.getKey(), member(keyword, member.getKey(), member.getValue()));
        }
        return compact(schemas);
    }

    SchemaNode member(String keyword, String name, JsonNode value) throws InvalidSchemaException {
        if (isSchema(value)) {
            return linker.child(
                    subschema, value, subschema.path().child(keyword).child(name));
        }
        malformed(keyword + "/" + SchemaPath.escape(name), "a schema, which is an object or a boolean");
        return SchemaNode.ANYTHING;
    }

    /** Most maps of most nodes are empty, and a registry caches many schemas. */
    static <K, V> Map<K, V> compact(Map<K, V> map) {
        return map.isEmpty() ? Map.of() : map;
    }

    static boolean isSchema(JsonNode json) {
        return json.isObject() || json.isBoolean();
    }
}
