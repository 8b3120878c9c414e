package io.odradek.wire.generator;

import static io.odradek.wire.generator.JavaSourceBuilder.quoted;

/** Generates the Java expressions for one structure's fields: types, defaults, reads, writes and sizes. */
record FieldExpressions(MessageSpec spec, StructSpec struct) {

    /** A field's name as it appears in error messages. */
    String path(FieldSpec f) {
        String owner = struct.name().equals(spec.name()) ? "" : "." + struct.name();
        return quoted(spec.name() + owner + "." + f.camel());
    }

    static String javaType(FieldType type) {
        return switch (type) {
            case FieldType.Scalar scalar -> scalar.java;
            case FieldType.Ref ref -> ref.struct();
            case FieldType.Array array -> "List<" + boxed(array.element()) + ">";
        };
    }

    private static String boxed(FieldType type) {
        return type instanceof FieldType.Scalar scalar ? scalar.boxed() : javaType(type);
    }

    static String component(FieldSpec f) {
        return (f.everNullable() ? "@Nullable " : "") + javaType(f.type()) + " " + f.camel();
    }

    static String defaultOf(FieldSpec f) {
        String text = f.defaultText();
        if (text == null) {
            return "null";
        }
        return switch (f.type()) {
            case FieldType.Ref ref -> ref.struct() + ".DEFAULT";
            case FieldType.Array array -> "List.of()";
            case FieldType.Scalar scalar ->
                switch (scalar) {
                    case BOOL -> text.isEmpty() ? "false" : text;
                    case INT8 -> "(byte) " + number(text);
                    case INT16 -> "(short) " + number(text);
                    case UINT16, INT32 -> number(text);
                    case INT64 -> number(text) + "L";
                    case FLOAT64 -> text.isEmpty() ? "0.0" : text;
                    case UUID -> "Limits.ZERO_UUID";
                    case STRING -> quoted(text);
                    case BYTES -> "Limits.EMPTY";
                    case RECORDS -> "null";
                };
        };
    }

    private static String number(String text) {
        return text.isEmpty() ? "0" : Long.toString(Long.decode(text));
    }

    /** A condition that the field's value is not the default. */
    static String differs(FieldSpec f) {
        String self = f.self();
        String defaultValue = defaultOf(f);
        if (defaultValue.equals("null")) {
            return self + " != null";
        }
        return switch (f.type()) {
            case FieldType.Ref ref -> self + " != " + defaultValue + " && !" + defaultValue + ".equals(" + self + ")";
            case FieldType.Array array ->
                f.everNullable() ? "(" + self + " == null || !" + self + ".isEmpty())" : "!" + self + ".isEmpty()";
            case FieldType.Scalar scalar ->
                switch (scalar) {
                    case BOOL -> defaultValue.equals("true") ? "!" + self : self;
                    case INT8, INT16, UINT16, INT32, INT64, FLOAT64 -> self + " != " + defaultValue;
                    case UUID, STRING -> "!" + defaultValue + ".equals(" + self + ")";
                    case BYTES -> "(" + self + " == null || " + self + ".hasRemaining())";
                    case RECORDS -> self + " != null";
                };
        };
    }

    /** The condition that lengths are compact, given that the field is present. */
    String flexible(FieldSpec f) {
        VersionSet present = f.present().and(struct.reachable());
        String condition = f.flexible().conditionAmong(present);
        boolean asStruct = f.flexible().and(present).equals(spec.flexible().and(present));
        return condition.equals("true") || condition.equals("false") ? condition : asStruct ? "flexible" : condition;
    }

    private String nullable(FieldSpec f) {
        return f.nullable().conditionAmong(f.present().and(struct.reachable()));
    }

    String read(FieldSpec f) {
        String path = path(f);
        String flexible = flexible(f);
        return switch (f.type()) {
            case FieldType.Ref ref -> {
                String read = ref.struct() + ".read(in, version)";
                yield switch (nullable(f)) {
                    case "true" -> "in." + presenceMethod(f) + "(" + path + ") ? " + read + " : null";
                    case "false" -> read;
                    default -> throw new IllegalStateException(path + " is null in some versions");
                };
            }
            case FieldType.Array array -> {
                String args = "(" + path + ", " + flexible + ", " + elementBytesMin(array) + ")";
                String length = maybeNull(f, "ArrayLength", "arrayLength", args);
                yield switch (array.element()) {
                    case FieldType.Ref ref -> ref.struct() + ".readList(in, version, " + length + ")";
                    case FieldType.Scalar scalar ->
                        "in."
                                + scalar.method()
                                + "s("
                                + path
                                + ", "
                                + length
                                + (scalar == FieldType.Scalar.STRING ? ", " + flexible : "")
                                + ")";
                    case FieldType.Array inner -> throw new IllegalStateException(path + " is an array of arrays");
                };
            }
            case FieldType.Scalar scalar -> {
                if (scalar.width > 0) {
                    yield "in." + scalar.method() + "(" + path + ")";
                }
                String method = scalar.method();
                String capital = Character.toUpperCase(method.charAt(0)) + method.substring(1);
                yield maybeNull(f, capital, method, "(" + path + ", " + flexible + ")");
            }
        };
    }

    /** The null marker is -1 for an untagged structure and 0 for a tagged one. */
    private static String presenceMethod(FieldSpec f) {
        return f.tagged().isEmpty() ? "present" : "presentBehindTag";
    }

    private String maybeNull(FieldSpec f, String ifNullable, String otherwise, String args) {
        String condition = nullable(f);
        String mayBe = "in.nullable" + ifNullable + args;
        String mustNot = "in." + otherwise + args;
        return switch (condition) {
            case "true" -> mayBe;
            case "false" -> mustNot;
            default -> condition + " ? " + mayBe + " : " + mustNot;
        };
    }

    /** The statement that writes the field. */
    String write(FieldSpec f) {
        String self = f.self();
        String how = flexible(f) + ", " + nullable(f);
        return switch (f.type()) {
            case FieldType.Ref ref ->
                nullable(f).equals("true")
                        ? "if (out." + presenceMethod(f) + "(" + self + ")) " + self + ".write(out, version);"
                        : self + ".write(out, version);";
            case FieldType.Array(FieldType.Ref ref) ->
                ref.struct() + ".writeList(" + path(f) + ", " + self + ", out, version, " + how + ");";
            case FieldType.Array(FieldType.Scalar scalar) ->
                "out." + scalar.method() + "s(" + path(f) + ", " + self + ", " + how + ");";
            case FieldType.Array(FieldType.Array inner) ->
                throw new IllegalStateException(path(f) + " is an array of arrays");
            case FieldType.Scalar scalar ->
                "out."
                        + scalar.method()
                        + switch (scalar) {
                            case STRING, BYTES, RECORDS -> "(" + path(f) + ", " + self + ", " + how + ");";
                            case UINT16 -> "(" + path(f) + ", " + self + ");";
                            default -> "(" + self + ");";
                        };
        };
    }

    String size(FieldSpec f) {
        String self = f.self();
        String flexible = flexible(f);
        return switch (f.type()) {
            case FieldType.Ref ref ->
                nullable(f).equals("true")
                        ? "(" + self + " == null ? 1 : 1 + " + self + ".size(version))"
                        : self + ".size(version)";
            case FieldType.Array(FieldType.Ref ref) ->
                ref.struct() + ".sizeList(" + self + ", version, " + flexible + ")";
            case FieldType.Array(FieldType.Scalar scalar) ->
                scalar == FieldType.Scalar.STRING
                        ? "Sizes.strings(" + self + ", " + flexible + ")"
                        : "Sizes.fixed(" + self + ", " + scalar.width + ", " + flexible + ")";
            case FieldType.Array(FieldType.Array inner) ->
                throw new IllegalStateException(path(f) + " is an array of arrays");
            case FieldType.Scalar scalar ->
                scalar.width > 0
                        ? Integer.toString(scalar.width)
                        : "Sizes." + scalar.method() + "(" + self + ", " + flexible + ")";
        };
    }

    /** The smallest size of an element in any version, which bounds an array's declared length. */
    private int elementBytesMin(FieldType.Array array) {
        int min = array.element() instanceof FieldType.Ref ref
                ? structBytesMin(spec.struct(ref.struct()))
                : Math.max(1, ((FieldType.Scalar) array.element()).width);
        if (min == 0) {
            throw new IllegalStateException(spec.name() + ": array elements have a minimum size of zero");
        }
        return min;
    }

    private int structBytesMin(StructSpec inner) {
        int min = Integer.MAX_VALUE;
        for (int v = inner.reachable().min(); v <= inner.reachable().max(); v++) {
            if (inner.reachable().has(v)) {
                min = Math.min(min, bytesMin(inner, v));
            }
        }
        return min;
    }

    private int bytesMin(StructSpec inner, int version) {
        int sum = spec.flexible().has(version) ? 1 : 0;
        for (FieldSpec f : inner.fields()) {
            if (!f.mandatory().has(version)) {
                continue;
            }
            boolean compact = f.flexible().has(version);
            sum += switch (f.type()) {
                case FieldType.Ref ref -> f.nullable().has(version) ? 1 : bytesMin(spec.struct(ref.struct()), version);
                case FieldType.Array array -> compact ? 1 : 4;
                case FieldType.Scalar scalar ->
                    scalar.width > 0 ? scalar.width : compact ? 1 : scalar == FieldType.Scalar.STRING ? 2 : 4;
            };
        }
        return sum;
    }
}
