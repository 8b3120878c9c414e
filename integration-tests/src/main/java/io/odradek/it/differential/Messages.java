package io.odradek.it.differential;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Converts between structs and Apache's message classes, so that Odradek's own codec has no part in the test. */
final class Messages {
    private static final Map<Class<?>, Map<String, Field>> FIELDS = new ConcurrentHashMap<>();
    private static final Map<Schema, Set<String>> SCHEMA_NAMES = new ConcurrentHashMap<>();

    private Messages() {}

    /** Drops the fields that the version lacks. A field that no version has is an error. */
    static ApiMessage request(ApiKeys api, short version, Struct body) {
        try {
            return (ApiMessage) build(api.messageType.newRequest().getClass(), body, version);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Cannot build " + api + " from " + body, e);
        }
    }

    private static Object build(Class<?> type, Struct body, short version) throws ReflectiveOperationException {
        Object message = type.getConstructor().newInstance();
        Set<String> present = names(((Schema[]) type.getField("SCHEMAS").get(null))[version]);
        for (String name : body.fields().keySet()) {
            Field field = Objects.requireNonNull(fields(type).get(name), () -> type + " has no field " + name);
            if (present.contains(name.toLowerCase(Locale.ROOT))) {
                Object value = body.get(name);
                field.set(message, value == null ? null : convert(field.getGenericType(), value, version));
            }
        }
        return message;
    }

    @SuppressWarnings("unchecked") // The elements are converted to the collection's declared element type.
    private static Object convert(Type type, Object value, short version) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) {
            List<Object> elements = new ArrayList<>();
            // A single value stands for a list of one.
            for (Object element : value instanceof List<?> many ? many : List.of(value)) {
                elements.add(convert(list.getActualTypeArguments()[0], element, version));
            }
            return elements;
        }
        Class<?> target = (Class<?>) type;
        if (Collection.class.isAssignableFrom(target)) {
            var keyed = (Collection<Object>) target.getConstructor().newInstance();
            keyed.addAll((List<?>) convert(target.getGenericSuperclass(), value, version));
            return keyed;
        }
        return switch (value) {
            case Struct struct -> build(target, struct, version);
            case Number n when target == byte.class || target == Byte.class -> n.byteValue();
            case Number n when target == short.class || target == Short.class -> n.shortValue();
            case Number n when target == int.class || target == Integer.class -> n.intValue();
            default -> value;
        };
    }

    /** Error codes become {@link Errors}, and records become lists of batches. */
    static Struct read(Message message) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        fields(message.getClass()).forEach((name, field) -> {
            try {
                Object value = field.get(message);
                values.put(name, value == null ? null : read(name, value));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        });
        return new Struct(values);
    }

    private static Object read(String name, Object value) {
        return switch (value) {
            case Message message -> read(message);
            case Collection<?> list -> list.stream().map(it -> read(name, it)).toList();
            case MemoryRecords records -> Batches.read(records);
            case Short code when name.equals("errorCode") || name.endsWith("ErrorCode") -> Errors.forCode(code);
            default -> value;
        };
    }

    private static Set<String> names(Schema schema) {
        return SCHEMA_NAMES.computeIfAbsent(
                schema,
                _ -> Arrays.stream(schema.fields())
                        .map(it -> it.def.name.replace("_", ""))
                        .collect(Collectors.toSet()));
    }

    private static Map<String, Field> fields(Class<?> type) {
        return FIELDS.computeIfAbsent(type, _ -> {
            Map<String, Field> fields = new LinkedHashMap<>();
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isPrivate(field.getModifiers())) {
                    field.setAccessible(true);
                    fields.put(field.getName(), field);
                }
            }
            return fields;
        });
    }
}
