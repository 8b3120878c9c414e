package io.odradek.iceberg.row;

import static java.time.temporal.ChronoUnit.MILLIS;

import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.ValueType.Field;
import io.odradek.schemas.format.ValueType.ListOf;
import io.odradek.schemas.format.ValueType.Primitive;
import io.odradek.schemas.format.ValueType.Scalar;
import io.odradek.schemas.format.ValueType.Struct;
import io.odradek.schemas.format.ValueType.Temporal;
import io.odradek.schemas.format.ValueVisitor;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All of a record but its value. It fills the struct that is each table's first column.
 *
 * @param timestampMs negative if the record has none
 */
@SuppressWarnings("ArrayRecordComponent") // It only carries a consumer's arrays, and is never compared.
public record RecordOrigin(int partition, long offset, long timestampMs, byte @Nullable [] key, List<Header> headers) {
    public record Header(String key, byte @Nullable [] value) {}

    static final String COLUMN = "kafka";

    public static final String PARTITION_COLUMN = COLUMN + ".partition";
    public static final String KEY_COLUMN = COLUMN + ".key";

    private static final Struct HEADER = new Struct(
            false, () -> List.of(new Field(0, "key", Primitive.STRING), new Field(1, "value", Primitive.BYTES)));
    private static final ListOf HEADERS = new ListOf(HEADER);

    static final Struct TYPE = new Struct(
            false,
            () -> List.of(
                    new Field(0, "partition", Primitive.INT),
                    new Field(1, "offset", Primitive.LONG),
                    new Field(2, "timestamp", new Temporal(Temporal.Kind.TIMESTAMP, MILLIS)),
                    new Field(3, "key", Primitive.BYTES),
                    new Field(4, "headers", HEADERS)));

    void visit(ValueVisitor visitor) throws FieldException {
        visitor.start(TYPE);
        member(visitor, TYPE, 0, partition);
        member(visitor, TYPE, 1, offset);
        member(visitor, TYPE, 2, timestampMs < 0 ? null : Instant.ofEpochMilli(timestampMs));
        member(visitor, TYPE, 3, key);
        visitor.field(TYPE.fields().get(4));
        visitor.start(HEADERS);
        for (Header header : headers) {
            visitor.start(HEADER);
            member(visitor, HEADER, 0, header.key);
            member(visitor, HEADER, 1, header.value);
            visitor.end(HEADER);
        }
        visitor.end(HEADERS);
        visitor.end(TYPE);
    }

    private static void member(ValueVisitor visitor, Struct struct, int index, @Nullable Object value)
            throws FieldException {
        Field field = struct.fields().get(index);
        try {
            if (value != null) {
                visitor.field(field);
                visitor.scalar((Scalar) field.type(), value);
            }
        } catch (FieldException e) {
            throw e.inField(field.name()).inField(COLUMN);
        }
    }
}
