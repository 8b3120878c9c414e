package io.odradek.wire.generator;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the members of the Java record for one structure. */
final class StructEmitter {
    private final JavaSourceBuilder java;
    private final MessageSpec spec;
    private final StructSpec struct;
    private final FieldExpressions fieldExpressions;
    private final boolean top;

    /** The access modifier: a message's methods are public, those of its nested structures are not. */
    private final String access;

    StructEmitter(JavaSourceBuilder java, MessageSpec spec, StructSpec struct) {
        this.java = java;
        this.spec = spec;
        this.struct = struct;
        this.fieldExpressions = new FieldExpressions(spec, struct);
        this.top = struct.name().equals(spec.name());
        this.access = top ? "public " : "";
    }

    String components() {
        return struct.fields().stream().map(FieldExpressions::component).collect(Collectors.joining(", "));
    }

    void members() {
        if (!top && StructUsage.usedAlone(spec, struct.name())) {
            java.line("static final " + struct.name() + " DEFAULT = builder().build();")
                    .blank();
        }
        constructors();
        new ReadEmitter(java, spec, struct, fieldExpressions).emit();
        write();
        size();
        if (StructUsage.hasRecords(spec, struct)) {
            recordBytes();
        }
        if (!top && StructUsage.usedInList(spec, struct.name())) {
            lists();
        }
        builder();
    }

    /** Overlay fields come last and may be omitted, so that adding one breaks no caller of a constructor. */
    private void constructors() {
        List<FieldSpec> fields = struct.fields();
        for (int count = 0; count < fields.size(); count++) {
            if (fields.get(count).isOverlay()) {
                List<FieldSpec> given = fields.subList(0, count);
                String parameters =
                        given.stream().map(FieldExpressions::component).collect(Collectors.joining(", "));
                String arguments = fields.stream()
                        .map(f -> given.contains(f) ? f.camel() : FieldExpressions.defaultOf(f))
                        .collect(Collectors.joining(", "));
                java.line("public " + struct.name() + "(" + parameters + ") {")
                        .line("this(" + arguments + ");")
                        .line("}")
                        .blank();
            }
        }
    }

    private void defineFlexible() {
        String condition = spec.flexible().conditionAmong(struct.reachable());
        if (!condition.equals("true") && !condition.equals("false")) {
            java.line("boolean flexible = " + condition + ";");
        }
    }

    /** {@code true}, {@code false} or the local variable. */
    private String flexible() {
        String condition = spec.flexible().conditionAmong(struct.reachable());
        return condition.equals("true") || condition.equals("false") ? condition : "flexible";
    }

    private void write() {
        override();
        java.line(access + "void write(WireWriter out, short version) {");
        checkVersion();
        defineFlexible();
        for (FieldSpec f : struct.fields()) {
            java.when(f.mandatory().conditionAmong(struct.reachable()), fieldExpressions.write(f));
            VersionSet absent = struct.reachable().minus(f.present());
            if (!f.ignorable() && !absent.isEmpty()) {
                String condition = absent.conditionAmong(struct.reachable());
                java.line("if ((" + condition + ") && " + FieldExpressions.differs(f) + ") {")
                        .line("throw UnsupportedVersionException.field(" + fieldExpressions.path(f) + ", version);")
                        .line("}");
            }
        }
        List<FieldSpec> tagged = struct.taggedFields();
        if (tagged.isEmpty()) {
            java.when(flexible(), "out.noTags();");
        } else {
            openFlexible();
            for (FieldSpec f : tagged) {
                java.line("boolean " + has(f) + " = " + carried(f) + ";");
            }
            java.line("out.uvarint(" + count(tagged) + ");");
            for (FieldSpec f : tagged) {
                java.line("if (" + has(f) + ") {")
                        .line("out.tag(" + f.tag() + ", " + fieldExpressions.size(f) + ");")
                        .line(fieldExpressions.write(f))
                        .line("}");
            }
            java.line("}");
        }
        java.line("}").blank();
    }

    private void size() {
        override();
        java.line(access + "int size(short version) {");
        defineFlexible();
        Map<String, Integer> fixed = new LinkedHashMap<>();
        for (FieldSpec f : struct.mandatoryFields()) {
            if (f.type() instanceof FieldType.Scalar scalar && scalar.width > 0) {
                fixed.merge(f.mandatory().conditionAmong(struct.reachable()), scalar.width, Integer::sum);
            }
        }
        List<FieldSpec> tagged = struct.taggedFields();
        if (tagged.isEmpty() && flexible().equals("true")) {
            fixed.merge("true", 1, Integer::sum);
        }
        Integer always = fixed.remove("true");
        java.line("int size = " + (always == null ? 0 : always) + ";");
        fixed.forEach((condition, width) -> java.when(condition, "size += " + width + ";"));
        for (FieldSpec f : struct.mandatoryFields()) {
            if (!(f.type() instanceof FieldType.Scalar scalar && scalar.width > 0)) {
                java.when(
                        f.mandatory().conditionAmong(struct.reachable()), "size += " + fieldExpressions.size(f) + ";");
            }
        }
        if (tagged.isEmpty()) {
            if (flexible().equals("flexible")) {
                java.when("flexible", "size++;");
            }
        } else {
            openFlexible();
            java.line("int tags = 0;");
            for (FieldSpec f : tagged) {
                String content = f.camel() + "Size";
                java.line("if (" + carried(f) + ") {")
                        .line("int " + content + " = " + fieldExpressions.size(f) + ";")
                        .line("size += Sizes.uvarint("
                                + f.tag()
                                + ") + Sizes.uvarint("
                                + content
                                + ") + "
                                + content
                                + ";")
                        .line("tags++;")
                        .line("}");
            }
            java.line("size += Sizes.uvarint(tags);").line("}");
        }
        java.line("return size;").line("}").blank();
    }

    private void openFlexible() {
        java.line(flexible().equals("true") ? "{" : "if (flexible) {");
    }

    private static String has(FieldSpec f) {
        return "has" + f.name();
    }

    private static String count(List<FieldSpec> tagged) {
        return tagged.stream().map(f -> "(" + has(f) + " ? 1 : 0)").collect(Collectors.joining(" + "));
    }

    /** The condition that the version has the tagged field and its value is not the default. */
    private String carried(FieldSpec f) {
        VersionSet flexibleHere = struct.reachable().and(spec.flexible());
        String condition = f.tagged().conditionAmong(flexibleHere);
        String differs = FieldExpressions.differs(f);
        return condition.equals("true") ? differs : "(" + condition + ") && " + differs;
    }

    private void recordBytes() {
        override();
        java.line(access + "int recordBytes(short version) {").line("int bytes = 0;");
        for (FieldSpec f : struct.mandatoryFields()) {
            String self = f.self();
            String condition = f.mandatory().conditionAmong(struct.reachable());
            if (f.type() == FieldType.Scalar.RECORDS) {
                java.when(condition, "bytes += " + self + " == null ? 0 : " + self + ".sizeInBytes();");
            } else if (f.type() instanceof FieldType.Array(FieldType.Ref ref)
                    && StructUsage.hasRecords(spec, spec.struct(ref.struct()))) {
                java.when(
                        condition,
                        "for (" + ref.struct() + " item : " + self + ") bytes += item.recordBytes(version);");
            }
        }
        java.line("return bytes;").line("}").blank();
    }

    private void lists() {
        String name = struct.name();
        java.line("static @Nullable List<" + name + "> readList(WireReader in, short version, int length) {")
                .line("if (length < 1) {")
                .line("return length < 0 ? null : List.of();")
                .line("}")
                .line("if (length == 1) {")
                .line("return List.of(read(in, version));")
                .line("}")
                .line(name + "[] list = new " + name + "[length];")
                .line("for (int n = 0; n < length; n++) {")
                .line("list[n] = read(in, version);")
                .line("}")
                .line("return List.of(list);")
                .line("}")
                .blank()
                .line("static void writeList(String field, @Nullable List<"
                        + name
                        + "> list, WireWriter out, short version, boolean flexible, boolean nullable) {")
                .line("out.arrayLength(field, list, flexible, nullable);")
                .line("if (list != null) {")
                .line("for (" + name + " item : list) item.write(out, version);")
                .line("}")
                .line("}")
                .blank()
                .line("static int sizeList(@Nullable List<" + name + "> list, short version, boolean flexible) {")
                .line("int size = Sizes.arrayLength(list, flexible);")
                .line("if (list != null) {")
                .line("for (" + name + " item : list) size += item.size(version);")
                .line("}")
                .line("return size;")
                .line("}")
                .blank();
    }

    private void builder() {
        List<FieldSpec> fields = struct.fields();
        java.line("/** Begins with every field at its default. */")
                .line("public static Builder builder() {")
                .line("return new Builder();")
                .line("}")
                .blank()
                .line("public Builder toBuilder() {")
                .line("Builder builder = new Builder();");
        fields.forEach(f -> java.line("builder." + f.camel() + " = " + f.camel() + ";"));
        java.line("return builder;").line("}").blank();
        String args = fields.stream().map(FieldSpec::camel).collect(Collectors.joining(", "));
        for (FieldSpec f : fields) {
            if (f.type() instanceof FieldType.Array) {
                java.line("public " + struct.name() + " with"
                                + Character.toUpperCase(f.camel().charAt(0))
                                + f.camel().substring(1) + "(" + FieldExpressions.component(f) + ") {")
                        .line("return new " + struct.name() + "(" + args + ");")
                        .line("}")
                        .blank();
            }
        }
        java.line("public static final class Builder {");
        fields.forEach(f ->
                java.line("private " + FieldExpressions.component(f) + " = " + FieldExpressions.defaultOf(f) + ";"));
        java.line("private Builder() {}");
        for (FieldSpec f : fields) {
            java.line("public Builder " + f.camel() + "(" + FieldExpressions.component(f) + ") {")
                    .line("this." + f.camel() + " = " + f.camel() + ";")
                    .line("return this;")
                    .line("}");
        }
        java.line("public " + struct.name() + " build() {")
                .line("return new " + struct.name() + "(" + args + ");")
                .line("}")
                .line("}");
    }

    private void override() {
        if (top) {
            java.line("@Override");
        }
    }

    private void checkVersion() {
        if (top) {
            java.line("UnsupportedVersionException.check("
                    + JavaSourceBuilder.quoted(spec.name())
                    + ", version, MIN_VERSION, MAX_VERSION);");
        }
    }

    /** Determines how a message uses its structures. */
    static final class StructUsage {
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
}
