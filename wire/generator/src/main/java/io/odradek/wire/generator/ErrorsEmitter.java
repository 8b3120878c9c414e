package io.odradek.wire.generator;

import java.util.Optional;

/** Generates the {@code errorCodes} method, which reports every error code of a response, however deeply nested. */
record ErrorsEmitter(JavaSourceBuilder java, MessageSpec spec) {

    void emit() {
        java.line("@Override").line("public void errorCodes(java.util.function.IntConsumer each) {");
        walk(spec.root(), "this", 0);
        java.line("}").blank();
    }

    private void walk(StructSpec struct, String owner, int depth) {
        for (FieldSpec field : struct.fields()) {
            String value = owner + "." + field.camel() + "()";
            if (isCode(field)) {
                java.line("each.accept(" + value + ");");
            }
            partsWithCodes(field).ifPresent(parts -> {
                java.line("if (" + value + " != null) {").line("for (var part" + depth + " : " + value + ") {");
                walk(parts, "part" + depth, depth + 1);
                java.line("}").line("}");
            });
        }
    }

    private static boolean isCode(FieldSpec field) {
        return field.type() == FieldType.Scalar.INT16 && field.name().endsWith("ErrorCode");
    }

    private Optional<StructSpec> partsWithCodes(FieldSpec field) {
        return field.type() instanceof FieldType.Array(FieldType.Ref(String name))
                ? Optional.of(spec.struct(name))
                        .filter(part -> part.fields().stream()
                                .anyMatch(inner ->
                                        isCode(inner) || partsWithCodes(inner).isPresent()))
                : Optional.empty();
    }
}
