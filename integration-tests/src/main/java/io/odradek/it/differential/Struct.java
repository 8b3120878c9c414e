package io.odradek.it.differential;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A Kafka protocol message or a part of one as a map, with the field names of Apache Kafka's message classes. */
record Struct(Map<String, @Nullable Object> fields) {
    static Struct struct(@Nullable Object... namesAndValues) {
        return new Struct(Map.of()).with(namesAndValues);
    }

    Struct with(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(fields);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            copy.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return new Struct(copy);
    }

    @Nullable
    Object get(String name) {
        return fields.get(name);
    }

    String text(String name) {
        return String.valueOf(get(name));
    }

    long number(String name) {
        return get(name) instanceof Number number ? number.longValue() : -1;
    }

    boolean succeeded() {
        return hasError(Errors.NONE);
    }

    boolean hasError(Errors error) {
        return get("errorCode") == error;
    }

    /** The values at a dotted path, with all lists flattened and nulls left out. */
    List<Object> values(String path) {
        List<Object> found = List.of(this);
        for (String name : path.split("\\.")) {
            List<Object> next = new ArrayList<>();
            for (Object parent : found) {
                switch (((Struct) parent).get(name)) {
                    case null -> {}
                    case List<?> list -> next.addAll(list);
                    case Object value -> next.add(value);
                }
            }
            found = next;
        }
        return found;
    }

    List<Struct> all(String path) {
        return values(path).stream().map(Struct.class::cast).toList();
    }

    /** An empty struct if there is none. */
    Struct first(String path) {
        return all(path).stream().findFirst().orElse(struct());
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
