package io.odradek.fuzz;

import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Builds protocol messages in which every field of their version is set and every list has an element. */
final class PopulatedMessages {
    private final short version;

    /** The fields that the version does not carry, named as in the codec's exceptions. */
    private final Set<String> absent = new HashSet<>();

    private PopulatedMessages(short version) {
        this.version = version;
    }

    static Message of(Class<?> type, short version) throws ReflectiveOperationException {
        return new PopulatedMessages(version).make(type);
    }

    private Message make(Class<?> type) throws ReflectiveOperationException {
        while (true) {
            Message message = (Message) struct(type, type.getSimpleName());
            try {
                message.write(new WireWriter(ByteBuffer.allocate(message.size(version))), version);
                return message;
            } catch (UnsupportedVersionException e) {
                String field = String.valueOf(e.getMessage()).split(" ", 2)[0];
                if (!absent.add(field)) {
                    throw e;
                }
            }
        }
    }

    private Object struct(Class<?> type, String path) throws ReflectiveOperationException {
        Object builder = type.getMethod("builder").invoke(null);
        for (RecordComponent component : type.getRecordComponents()) {
            String field = path + "." + component.getName();
            if (!absent.contains(field)) {
                builder.getClass()
                        .getMethod(component.getName(), component.getType())
                        .invoke(builder, value(component.getGenericType(), path));
            }
        }
        return builder.getClass().getMethod("build").invoke(builder);
    }

    private Object value(Type type, String path) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) {
            return List.of(value(list.getActualTypeArguments()[0], path));
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return struct(plain, path.split("\\.", 2)[0] + "." + plain.getSimpleName());
        }
        return switch (plain.getSimpleName()) {
            case "boolean", "Boolean" -> true;
            case "byte", "Byte" -> (byte) 1;
            case "short", "Short" -> (short) 1;
            case "int", "Integer" -> 1;
            case "long", "Long" -> 1L;
            case "double", "Double" -> 1.0;
            case "String" -> "a";
            case "UUID" -> new UUID(1, 2);
            case "ByteBuffer" -> ByteBuffer.wrap(new byte[] {1});
            default -> {
                if (plain != RecordData.class) {
                    throw new IllegalStateException("no value for " + plain);
                }
                yield new ByteRecords(ByteBuffer.wrap(new byte[] {1}));
            }
        };
    }
}
