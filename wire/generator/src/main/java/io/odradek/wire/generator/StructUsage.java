package io.odradek.wire.generator;

/** Determines how a message uses its structures. */
final class StructUsage {
    private StructUsage() {}

    /** As a field of its own rather than as an array's element. */
    static boolean usedAlone(MessageSpec spec, String name) {
        return uses(spec, new FieldType.Ref(name));
    }

    static boolean usedInList(MessageSpec spec, String name) {
        return uses(spec, new FieldType.Array(new FieldType.Ref(name)));
    }

    private static boolean uses(MessageSpec spec, FieldType type) {
        return spec.structs().values().stream()
                .flatMap(s -> s.fields().stream())
                .anyMatch(f -> f.type().equals(type));
    }

    /** Whether it contains record data at any depth. */
    static boolean hasRecords(MessageSpec spec, StructSpec struct) {
        return struct.fields().stream().anyMatch(f -> hasRecords(spec, f.type()));
    }

    private static boolean hasRecords(MessageSpec spec, FieldType type) {
        return switch (type) {
            case FieldType.Scalar scalar -> scalar == FieldType.Scalar.RECORDS;
            case FieldType.Array array -> hasRecords(spec, array.element());
            case FieldType.Ref ref -> hasRecords(spec, spec.struct(ref.struct()));
        };
    }
}
