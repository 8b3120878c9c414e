package io.odradek.iceberg.row;

import io.odradek.schemas.format.ValueType;
import io.odradek.schemas.format.ValueType.Decimal;
import io.odradek.schemas.format.ValueType.Field;
import io.odradek.schemas.format.ValueType.ListOf;
import io.odradek.schemas.format.ValueType.MapOf;
import io.odradek.schemas.format.ValueType.Primitive;
import io.odradek.schemas.format.ValueType.Scalar;
import io.odradek.schemas.format.ValueType.Struct;
import io.odradek.schemas.format.ValueType.Temporal;
import io.odradek.schemas.format.ValueType.Union;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Maps value types to the types of Iceberg's format 2, in which everything is optional. A struct's fields keep their
 * positions. What no column can hold becomes JSON text: a recursive or empty struct, and whatever exceeds the limits.
 * Confined to one schema.
 */
final class ColumnTypes {
    /** The last field of an open struct: its undeclared members, as JSON by name. */
    private static final String OTHER_MEMBERS = "_other";

    private static final int DECIMAL_DIGITS_MAX = 38;

    /** Parquet buffers each column, and a small schema can use one large struct in many places. */
    private static final int COLUMNS_MAX = 2000;

    private static final int DEPTH_MAX = 32;
    private static final Type TEXT = Types.StringType.get();

    private final List<ValueType> enclosing = new ArrayList<>();
    private int lastId;

    /** The ids only keep the fields apart; a catalog assigns its own. */
    NestedField column(String name, ValueType type) {
        return NestedField.optional(nextId(), name, of(type));
    }

    private int nextId() {
        return ++lastId;
    }

    private Type of(ValueType type) {
        if (type instanceof Scalar scalar) {
            return scalar(scalar);
        }
        if (type instanceof Union union && union.isOptional()) {
            return of(union.branches().getFirst().type());
        }
        if (enclosing.size() == DEPTH_MAX || (type instanceof Struct && enclosing.contains(type))) {
            return TEXT;
        }
        enclosing.add(type);
        Type container = switch ((ValueType.Container) type) {
            case ListOf list -> Types.ListType.ofOptional(nextId(), of(list.items()));
            case MapOf map -> Types.MapType.ofOptional(nextId(), nextId(), scalar(map.keys()), of(map.values()));
            case Struct struct -> struct(struct.fields(), struct.isOpen(), name -> name);
            case Union union -> struct(union.branches(), false, name -> name.substring(name.lastIndexOf('.') + 1));
        };
        enclosing.removeLast();
        return container;
    }

    private Type struct(List<Field> fields, boolean open, UnaryOperator<String> columnName) {
        if (fields.isEmpty() || lastId + fields.size() > COLUMNS_MAX) {
            return TEXT;
        }
        // Taken at once, so that the first fields' parts cannot use up the columns of the later ones.
        int firstId = lastId + 1;
        lastId += fields.size();
        List<NestedField> columns = new ArrayList<>();
        for (Field field : fields) {
            columns.add(NestedField.optional(
                    firstId + field.index(),
                    columnName.apply(field.name()),
                    of(field.type()),
                    ColumnSlot.SOURCE + field.name()));
        }
        if (open) {
            columns.add(NestedField.optional(
                    nextId(),
                    OTHER_MEMBERS,
                    Types.MapType.ofOptional(nextId(), nextId(), TEXT, TEXT),
                    ColumnSlot.SOURCE + "the members that the schema does not declare"));
        }
        return Types.StructType.of(columns);
    }

    /** A decimal that Iceberg has no type for stays exact as text. A duration is a number of seconds. A time of day is text, because Spark refuses every query of a table with such a column. */
    private static Type scalar(Scalar type) {
        return switch (type) {
            case Primitive.BOOLEAN -> Types.BooleanType.get();
            case Primitive.INT -> Types.IntegerType.get();
            case Primitive.LONG -> Types.LongType.get();
            case Primitive.FLOAT -> Types.FloatType.get();
            case Primitive.DOUBLE -> Types.DoubleType.get();
            case Primitive.BYTES -> Types.BinaryType.get();
            case Primitive.UUID -> Types.UUIDType.get();
            case Primitive.DURATION -> Types.DecimalType.of(21, 9);
            case Primitive.STRING, Primitive.JSON, Primitive.BIG_DECIMAL, Primitive.NULL -> TEXT;
            case Decimal(int precision, int scale) ->
                precision <= DECIMAL_DIGITS_MAX ? Types.DecimalType.of(precision, scale) : TEXT;
            case Temporal temporal ->
                switch (temporal.kind()) {
                    case DATE -> Types.DateType.get();
                    case TIME -> TEXT;
                    case TIMESTAMP -> Types.TimestampType.withZone();
                    case LOCAL_TIMESTAMP -> Types.TimestampType.withoutZone();
                };
        };
    }
}
