package io.odradek.it.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A field in which two responses differ.
 *
 * @param path the API and the field, as in {@code Metadata.topics.errorCode}
 * @param inApache the part of Apache's response that has the field
 * @param inOdradek the same part of Odradek's
 */
record Difference(
        String path, @Nullable Object apache, @Nullable Object odradek, Struct inApache, Struct inOdradek) {
    /** Stands for a list element that only the other response has. */
    static final String ABSENT = "absent";

    /** The fields that identify an element of a list. Clients do not depend on the order of the elements. */
    private static final List<String> KEYS = List.of(
            "name",
            "topic",
            "topicName",
            "groupId",
            "memberId",
            "transactionalId",
            "partitionIndex",
            "partition",
            "partitionId",
            "index",
            "resourceName",
            "resourceType",
            "patternType",
            "operation",
            "permissionType",
            "entityType",
            "key",
            "subtopologyId",
            "statusCode",
            "firstOffset");

    static List<Difference> between(String api, Struct apache, Struct odradek) {
        List<Difference> found = new ArrayList<>();
        compareFields(api, apache, odradek, found);
        return found;
    }

    private static void compareFields(String path, Struct apache, Struct odradek, List<Difference> found) {
        boolean sameOutcome = Objects.equals(apache.get("errorCode"), odradek.get("errorCode"));
        for (String name : sameOutcome ? apache.fields().keySet() : Set.of("errorCode")) {
            new Difference(path + "." + name, apache.get(name), odradek.get(name), apache, odradek).refine(found);
        }
    }

    private void refine(List<Difference> found) {
        if (Objects.equals(apache, odradek)) {
            return;
        }
        if (apache instanceof Struct left && odradek instanceof Struct right) {
            compareFields(path, left, right, found);
        } else if (apache instanceof List<?> left && odradek instanceof List<?> right) {
            List<Object> unmatched = new ArrayList<>(right);
            List<Object> changed = new ArrayList<>(left);
            changed.removeIf(unmatched::remove);
            for (Object element : changed) {
                Object match = unmatched.stream()
                        .filter(it -> key(it).equals(key(element)))
                        .findFirst()
                        .orElse(ABSENT);
                unmatched.remove(match);
                new Difference(path, element, match, inApache, inOdradek).refine(found);
            }
            unmatched.forEach(extra -> found.add(new Difference(path, ABSENT, extra, inApache, inOdradek)));
        } else {
            found.add(this);
        }
    }

    private static Object key(Object element) {
        if (!(element instanceof Struct struct)) {
            return element;
        }
        List<String> key = KEYS.stream()
                .filter(name -> struct.get(name) != null)
                .map(struct::text)
                .filter(it -> !it.isEmpty())
                .toList();
        return key.isEmpty()
                ? List.of(
                        struct.text("topicId"),
                        struct.text("producerId"),
                        struct.text("offset"),
                        struct.all("entity").size())
                : key;
    }

    /** Equal for differences that probably have the same cause. */
    String signature() {
        return path + ": " + kind(apache) + " / " + kind(odradek);
    }

    private static String kind(@Nullable Object value) {
        return switch (value) {
            case Struct _, List<?> _ -> "present";
            case Number number when number.longValue() >= 0 -> "n";
            case String text when text.length() > 70 -> "text";
            case String text -> text.isEmpty() ? "empty" : text.replaceAll("\\w+#\\d+", "id");
            case null, default -> String.valueOf(value);
        };
    }
}
