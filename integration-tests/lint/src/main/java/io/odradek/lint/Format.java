package io.odradek.lint;

import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.FormatterException;
import com.palantir.javaformat.java.ImportOrderer;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.palantir.javaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The source format: palantir-java-format's, with sorted imports and no unused ones. */
final class Format {
    private static final JavaFormatterOptions.Style STYLE = JavaFormatterOptions.Style.PALANTIR;
    private static final Formatter FORMATTER = Formatter.createFormatter(
            JavaFormatterOptions.builder().style(STYLE).build());

    private Format() {}

    /** Returns the problem with a file; with {@code apply}, it rewrites the file instead where it can. */
    static Optional<String> check(Path file, boolean apply) {
        try {
            String source = Files.readString(file);
            String ordered = ImportOrderer.reorderImports(RemoveUnusedImports.removeUnusedImports(source), STYLE);
            String formatted = FORMATTER.formatSource(ordered);
            if (formatted.equals(source)) {
                return Optional.empty();
            }
            if (!apply) {
                return Optional.of(file + " is not formatted; run ./test --format");
            }
            Files.writeString(file, formatted);
            return Optional.empty();
        } catch (IOException | FormatterException e) {
            return Optional.of(file + " cannot be formatted: " + e);
        }
    }
}
