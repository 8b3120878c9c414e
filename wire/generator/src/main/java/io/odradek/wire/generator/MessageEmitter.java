package io.odradek.wire.generator;

import java.util.List;

/** Generates the Java source file of one message. */
final class MessageEmitter {
    private static final List<String> IMPORTS = List.of(
            "io.odradek.wire.api.ApiKey",
            "io.odradek.wire.codec.Limits",
            "io.odradek.wire.codec.Message",
            "io.odradek.wire.codec.RecordData",
            "io.odradek.wire.codec.Request",
            "io.odradek.wire.codec.Response",
            "io.odradek.wire.codec.Sizes",
            "io.odradek.wire.codec.UnsupportedVersionException",
            "io.odradek.wire.codec.WireReader",
            "io.odradek.wire.codec.WireWriter",
            "java.nio.ByteBuffer",
            "java.util.List",
            "java.util.UUID",
            "org.jspecify.annotations.Nullable");

    private static final String THROTTLE = "throttleTimeMs";

    private MessageEmitter() {}

    static String emit(MessageSpec spec) {
        JavaSourceBuilder java = new JavaSourceBuilder();
        java.line("package io.odradek.wire." + spec.kind().area() + ";").blank();
        IMPORTS.forEach(i -> java.line("import " + i + ";"));
        java.blank()
                .line("/** Versions "
                        + spec.versions().min()
                        + " to "
                        + spec.versions().max()
                        + ". Generated from the protocol's specification. */");
        StructEmitter top = new StructEmitter(java, spec, spec.root());
        java.line("public record " + spec.name() + "(" + top.components() + ") implements " + interfaceOf(spec) + " {");
        java.line("public static final short MIN_VERSION = " + spec.versions().min() + ";")
                .line("public static final short MAX_VERSION = "
                        + spec.versions().max() + ";")
                .line("/** Above every version if none is flexible. */")
                .line("public static final short FIRST_FLEXIBLE_VERSION = " + firstFlexible(spec) + ";")
                .blank();
        if (spec.kind() == MessageSpec.Kind.REQUEST || spec.kind() == MessageSpec.Kind.RESPONSE) {
            java.line("@Override")
                    .line("public ApiKey apiKey() {")
                    .line("return ApiKey." + ApiKeyEmitter.constant(spec) + ";")
                    .line("}")
                    .blank();
        }
        if (spec.kind() == MessageSpec.Kind.RESPONSE
                && spec.root().fields().stream().anyMatch(field -> field.camel().equals(THROTTLE))) {
            java.line("@Override")
                    .line("public " + spec.name() + " throttled(int milliseconds) {")
                    .line("return toBuilder()." + THROTTLE + "(milliseconds).build();")
                    .line("}")
                    .blank();
        }
        if (spec.kind() == MessageSpec.Kind.RESPONSE) {
            new ErrorsEmitter(java, spec).emit();
        }
        if (spec.kind() == MessageSpec.Kind.COORDINATOR_KEY) {
            java.line("public static final short TYPE = " + spec.apiKey() + ";")
                    .blank()
                    .line("@Override")
                    .line("public short type() {")
                    .line("return TYPE;")
                    .line("}")
                    .blank();
        }
        if (spec.kind() == MessageSpec.Kind.METADATA) {
            java.line("public static final short TYPE = " + spec.apiKey() + ";").blank();
        }
        top.members();
        for (StructSpec inner : spec.inner()) {
            StructEmitter emitter = new StructEmitter(java, spec, inner);
            java.blank().line("public record " + inner.name() + "(" + emitter.components() + ") {");
            emitter.members();
            java.line("}");
        }
        return java.line("}").toString();
    }

    static int firstFlexible(MessageSpec spec) {
        VersionSet flexible = spec.flexible();
        if (flexible.isEmpty()) {
            return Short.MAX_VALUE;
        }
        VersionSet fromThereOn = spec.versions()
                .and(VersionSet.range(flexible.min(), spec.versions().max()));
        if (!flexible.equals(fromThereOn)) {
            throw new IllegalStateException(spec.name() + " stops being flexible");
        }
        return flexible.min();
    }

    private static String interfaceOf(MessageSpec spec) {
        return switch (spec.kind()) {
            case REQUEST -> "Request";
            case RESPONSE -> "Response";
            case HEADER, DATA, METADATA -> "Message";
            case COORDINATOR_KEY -> "CoordinatorKey";
            case COORDINATOR_VALUE -> "CoordinatorValue";
        };
    }
}
