package io.odradek.wire.generator;

/** Builds Java source text, and indents it by its braces. */
final class JavaSourceBuilder {
    private final StringBuilder text = new StringBuilder();
    private int depth;

    /** Adds a line; a line that ends or begins with a brace opens or closes a block. */
    JavaSourceBuilder line(String line) {
        if (line.startsWith("}")) {
            depth--;
        }
        text.append(line.isEmpty() ? "" : "    ".repeat(depth)).append(line).append('\n');
        if (line.endsWith("{")) {
            depth++;
        }
        return this;
    }

    JavaSourceBuilder blank() {
        return line("");
    }

    /** Adds a statement guarded by a condition, which may be the constant true or false. */
    JavaSourceBuilder when(String condition, String statement) {
        switch (condition) {
            case "true" -> line(statement);
            case "false" -> {}
            default -> line("if (" + condition + ") {").line(statement).line("}");
        }
        return this;
    }

    static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    public String toString() {
        if (depth != 0) {
            throw new IllegalStateException("unbalanced braces");
        }
        return text.toString();
    }
}
