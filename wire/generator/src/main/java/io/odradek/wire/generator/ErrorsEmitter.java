package io.odradek.wire.generator;

import java.util.Optional;

/** Writes the method by which a response tells every error code that it has, however deep. */
final class ErrorsEmitter {
    private final JavaText java;
    private final Spec spec;

    ErrorsEmitter(JavaText java, Spec spec) {
        this.java = java;
        this.spec = spec;
    }

    void emit() {
        java.line("@Override").line("public void errorCodes(java.util.function.IntConsumer each) {");
        walk(spec.root(), "this", 0);
        java.line("}").blank();
    }

    private void walk(Struct struct, String owner, int depth) {
        for (Field field : struct.fields()) {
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

    private static boolean isCode(Field field) {
        return field.type() == Type.Scalar.INT16 && field.name().endsWith("ErrorCode");
    }

    private Optional<Struct> partsWithCodes(Field field) {
        return field.type() instanceof Type.Array(Type.Ref(String name))
                ? Optional.of(spec.struct(name))
                        .filter(part -> part.fields().stream()
                                .anyMatch(inner ->
                                        isCode(inner) || partsWithCodes(inner).isPresent()))
                : Optional.empty();
    }
}
