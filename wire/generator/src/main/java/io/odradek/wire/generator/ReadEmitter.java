package io.odradek.wire.generator;

import java.util.List;
import java.util.stream.Collectors;

/** Generates a structure's {@code read} method: one local variable per field, in wire order. */
final class ReadEmitter {
    private final JavaSourceBuilder java;
    private final MessageSpec spec;
    private final StructSpec struct;
    private final FieldExpressions fieldExpressions;
    private final boolean top;

    ReadEmitter(JavaSourceBuilder java, MessageSpec spec, StructSpec struct, FieldExpressions fieldExpressions) {
        this.java = java;
        this.spec = spec;
        this.struct = struct;
        this.fieldExpressions = fieldExpressions;
        this.top = struct.name().equals(spec.name());
    }

    void emit() {
        java.line((top ? "public " : "") + "static " + struct.name() + " read(WireReader in, short version) {");
        String condition = spec.flexible().conditionAmong(struct.reachable());
        boolean sometimes = !condition.equals("true") && !condition.equals("false");
        if (top) {
            java.line("UnsupportedVersionException.check(" + name() + ", version, MIN_VERSION, MAX_VERSION);");
        }
        if (sometimes) {
            java.line("boolean flexible = " + condition + ";");
        }
        struct.fields().forEach(this::local);
        List<FieldSpec> tagged = struct.taggedFields();
        if (tagged.isEmpty()) {
            java.when(sometimes ? "flexible" : condition, "in.skipTags(" + name() + ");");
        } else {
            java.line(sometimes ? "if (flexible) {" : "{");
            tags(tagged);
            java.line("}");
        }
        String args = struct.fields().stream().map(FieldSpec::local).collect(Collectors.joining(", "));
        java.line("return new " + struct.name() + "(" + args + ");").line("}").blank();
    }

    private void local(FieldSpec f) {
        String condition = f.mandatory().conditionAmong(struct.reachable());
        String variable = FieldExpressions.javaType(f.type()) + " " + f.local() + " = ";
        String read = fieldExpressions.read(f);
        java.line(variable
                + switch (condition) {
                    case "true" -> read;
                    case "false" -> FieldExpressions.defaultOf(f);
                    default -> condition + " ? (" + read + ") : " + FieldExpressions.defaultOf(f);
                }
                + ";");
    }

    private void tags(List<FieldSpec> tagged) {
        VersionSet flexible = struct.reachable().and(spec.flexible());
        java.line("for (int n = in.tagCount(" + name() + "); n > 0; n--) {")
                .line("int tag = in.uvarint(" + name() + ");")
                .line("int end = in.tagEnd(" + name() + ");")
                .line("switch (tag) {");
        for (FieldSpec f : tagged) {
            String condition = f.tagged().conditionAmong(flexible);
            java.line("case " + f.tag() + " -> {");
            if (condition.equals("true")) {
                read(f);
            } else {
                java.line("if (" + condition + ") {");
                read(f);
                java.line("} else {").line("in.skipTo(end);").line("}");
            }
            java.line("}");
        }
        java.line("default -> in.skipTo(end);").line("}").line("}");
    }

    private void read(FieldSpec f) {
        java.line(f.local() + " = " + fieldExpressions.read(f) + ";")
                .line("in.expectEnd(" + fieldExpressions.path(f) + ", end);");
    }

    private String name() {
        return JavaSourceBuilder.quoted(top ? spec.name() : spec.name() + "." + struct.name());
    }
}
