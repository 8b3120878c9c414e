package io.odradek.schemas.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates schemas as JSON, and evolves them in compatible and incompatible ways. Some results are invalid. */
final class RandomSchemas {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<String> PRIMITIVES =
            List.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");

    private final Random random;
    private final List<String> defined = new ArrayList<>();
    private int names;

    RandomSchemas(Random random) {
        this.random = random;
    }

    JsonNode generate() {
        JsonNode schema = random.nextInt(5) == 0 ? type(1) : record(0);
        // The payload of a schema that is just bytes is not in Avro's encoding.
        return schema.asText().equals("bytes") || schema.path("type").asText().equals("bytes") ? generate() : schema;
    }

    /** A copy in which about one in eight types and fields has changed. */
    JsonNode evolve(JsonNode original) {
        return evolveType(original.deepCopy());
    }

    private JsonNode type(int depth) {
        return switch (random.nextInt(depth > 3 ? 6 : 12)) {
            case 0, 1, 2 -> primitive();
            case 3 -> {
                ObjectNode type = named("enum");
                type.putArray("symbols").add("A").add("B").add("C");
                yield type;
            }
            case 4 -> named("fixed").put("size", random.nextInt(4));
            case 5 -> NODES.objectNode().put("type", "long").put("logicalType", "timestamp-millis");
            case 6 -> NODES.objectNode().put("type", "array").set("items", type(depth + 1));
            case 7 -> NODES.objectNode().put("type", "map").set("values", type(depth + 1));
            case 8 -> record(depth);
            // A name can be that of an enclosing record, so null comes first to let values end.
            case 9 -> NODES.arrayNode().add("null").add(defined.isEmpty() ? "int" : pick(defined));
            default -> {
                ArrayNode union = NODES.arrayNode();
                for (int i = random.nextInt(3); i >= 0; i--) {
                    addBranch(union, type(depth + 1));
                }
                yield union.isEmpty() ? primitive() : union;
            }
        };
    }

    private static void addBranch(ArrayNode union, JsonNode branch) {
        if (!branch.isArray()
                && union.valueStream().noneMatch(other -> key(other).equals(key(branch)))) {
            union.add(branch);
        }
    }

    private static String key(JsonNode type) {
        return (type.isTextual() ? type : type.has("name") ? type.path("name") : type.path("type")).asText();
    }

    private JsonNode primitive() {
        return NODES.textNode(pick(PRIMITIVES));
    }

    private ObjectNode named(String kind) {
        String name = pick(List.of("a.", "a.b.")) + "T" + names++;
        defined.add(name);
        return NODES.objectNode().put("type", kind).put("name", name);
    }

    private JsonNode record(int depth) {
        ObjectNode record = named("record");
        ArrayNode fields = record.putArray("fields");
        for (int i = random.nextInt(depth == 0 ? 7 : 4); i > 0; i--) {
            fields.add(field(type(depth + 1)));
        }
        return record;
    }

    private ObjectNode field(JsonNode type) {
        ObjectNode field = NODES.objectNode().put("name", "f" + names++).set("type", type);
        if (random.nextBoolean()) {
            switch ((type.isArray() ? type.path(0) : type).asText()) {
                case "null" -> field.putNull("default");
                case "boolean" -> field.put("default", true);
                case "int", "long", "float", "double" -> field.put("default", 7);
                case "bytes", "string" -> field.put("default", "x");
                default -> {}
            }
        }
        return field;
    }

    private JsonNode evolveType(JsonNode type) {
        if (type instanceof ArrayNode union) {
            List<JsonNode> branches = new ArrayList<>(union.valueStream().toList());
            if (sometimes()) {
                return branches.getFirst();
            }
            if (sometimes()) {
                branches.add(primitive());
            }
            union.removeAll();
            branches.forEach(branch -> addBranch(union, branch.isTextual() ? branch : evolveType(branch)));
            return union.isEmpty() ? primitive() : union;
        }
        if (type instanceof ObjectNode object) {
            evolveDefinition(object);
        } else if (sometimes()) {
            return primitive();
        }
        if (sometimes()) {
            ArrayNode union = NODES.arrayNode().add(primitive());
            addBranch(union, type);
            return union;
        }
        return type;
    }

    private void evolveDefinition(ObjectNode type) {
        if (type.has("name") && sometimes()) {
            // Only records change their namespace alone; the README says why.
            boolean moves = type.has("fields") && random.nextBoolean();
            rename(type, moves ? "c." + key(type) : "c.T" + names++);
        }
        switch (type.path("type").asText()) {
            case "long" -> type.put("logicalType", pick(List.of("timestamp-millis", "timestamp-micros")));
            case "array" -> type.set("items", evolveType(type.path("items")));
            case "map" -> type.set("values", evolveType(type.path("values")));
            case "fixed" -> type.put("size", type.path("size").asInt() + (sometimes() ? 1 : 0));
            case "enum" -> {
                if (random.nextInt(3) == 0) {
                    type.putArray("symbols").add("C").add("A").add(pick(List.of("B", "D")));
                }
                if (random.nextInt(3) == 0) {
                    type.put("default", "A");
                }
            }
            case "record" -> evolveFields(type.withArrayProperty("fields"));
            default -> {}
        }
    }

    private void evolveFields(ArrayNode fields) {
        if (!fields.isEmpty() && sometimes()) {
            JsonNode removed = fields.remove(random.nextInt(fields.size()));
            if (random.nextBoolean()) {
                fields.add(removed);
            }
        }
        for (JsonNode node : fields) {
            ObjectNode field = (ObjectNode) node;
            JsonNode before = field.path("type").deepCopy();
            field.set("type", evolveType(field.path("type")));
            if (!before.equals(field.path("type")) && !sometimes()) {
                field.remove("default");
            }
            if (sometimes()) {
                rename(field, "f" + names++);
            }
        }
        if (sometimes()) {
            fields.insert(0, field(primitive()));
        }
    }

    private void rename(ObjectNode definition, String name) {
        if (random.nextInt(3) > 0) {
            definition.putArray("aliases").add(key(definition));
        }
        definition.put("name", name);
    }

    private boolean sometimes() {
        return random.nextInt(8) == 0;
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
