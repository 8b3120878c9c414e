package io.odradek.wire.apache;

import io.odradek.wire.codec.ByteRecords;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares our record with Apache's object, field by field and by name. */
final class FieldComparison {
    private final Oracle oracle;

    FieldComparison(Oracle oracle) {
        this.oracle = oracle;
    }

    /** A field that Apache's class lacks belongs to the other release, and must have its default value. */
    @SuppressWarnings("ReferenceEquality") // MISSING is a sentinel, compared by identity.
    void check(String path, Object ours, Object theirs) {
        Object defaults = null;
        for (RecordComponent component : ours.getClass().getRecordComponents()) {
            String name = component.getName();
            Object mine = call(component.getAccessor(), ours);
            Object other = oracle.get(theirs, name);
            if (other == Oracle.MISSING) {
                if (defaults == null) {
                    defaults = defaultsOf(ours);
                }
                other = call(component.getAccessor(), defaults);
                if (!Objects.equals(mine, other)) {
                    throw new AssertionError(
                            path + "." + name + " is " + mine + ", but Apache's class has no such field");
                }
                continue;
            }
            value(path + "." + name, mine, other);
        }
    }

    private void value(String path, @Nullable Object mine, @Nullable Object other) {
        if (mine instanceof List<?> list && other instanceof List<?> others) {
            if (list.size() != others.size()) {
                throw new AssertionError(path + " has " + list.size() + " elements, Apache's has " + others.size());
            }
            for (int i = 0; i < list.size(); i++) {
                value(path + "[" + i + "]", list.get(i), others.get(i));
            }
        } else if (mine instanceof ByteRecords records) {
            value(path, records.buffer(), other);
        } else if (mine instanceof Record && other != null) {
            check(path, mine, other);
        } else if (!Objects.equals(mine, other)) {
            throw new AssertionError(path + " is " + mine + ", Apache's is " + other);
        }
    }

    private static Object defaultsOf(Object ours) {
        try {
            Object builder = ours.getClass().getMethod("builder").invoke(null);
            return Objects.requireNonNull(builder.getClass().getMethod("build").invoke(builder));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static @Nullable Object call(Method accessor, Object on) {
        try {
            return accessor.invoke(on);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}
