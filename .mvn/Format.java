import com.palantir.javaformat.java.Formatter;
import com.palantir.javaformat.java.ImportOrderer;
import com.palantir.javaformat.java.JavaFormatterOptions;
import com.palantir.javaformat.java.RemoveUnusedImports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Formats ({@code apply}) or checks ({@code check}) every Java file under the modules' {@code src}
 * folders, as palantir-java-format does. {@code check} never writes.
 */
final class Format {
    private static final JavaFormatterOptions.Style STYLE = JavaFormatterOptions.Style.PALANTIR;

    /** Never entered: other processes create and delete files there meanwhile. */
    private static final List<String> GENERATED = List.of("target", "node_modules", "cluster-data", ".git");

    private static void collect(Path path, List<Path> files) throws Exception {
        if (path.toString().endsWith(".java") && path.toString().contains("/src/")) {
            files.add(path);
        } else if (Files.isDirectory(path) && !GENERATED.contains(path.getFileName().toString())) {
            try (var children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    collect(child, files);
                }
            }
        }
    }

    public static void main(String[] args) throws Exception {
        boolean apply = args[0].equals("apply");
        var formatter =
                Formatter.createFormatter(JavaFormatterOptions.builder().style(STYLE).build());
        List<Path> files = new ArrayList<>();
        collect(Path.of(""), files);
        var wrong = new AtomicInteger();
        files.parallelStream()
                .forEach(
                        file -> {
                            try {
                                String source = Files.readString(file);
                                String unused = RemoveUnusedImports.removeUnusedImports(source);
                                String ordered = ImportOrderer.reorderImports(unused, STYLE);
                                String formatted = formatter.formatSource(ordered);
                                if (formatted.equals(source)) {
                                    return;
                                }
                                wrong.incrementAndGet();
                                if (apply) {
                                    Files.writeString(file, formatted);
                                }
                                System.out.println((apply ? "formatted " : "not formatted: ") + file);
                            } catch (Exception e) {
                                wrong.incrementAndGet();
                                System.out.println("cannot format " + file + ": " + e);
                            }
                        });
        if (!apply && wrong.get() > 0) {
            System.out.println(wrong.get() + " file(s) to format; run: mvn -N validate exec:exec@format");
            System.exit(1);
        }
    }
}
