package io.odradek.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The main class of {@code integration-tests/lint/run}. Further arguments limit a check to those directories. */
public final class LintMain {
    /** Never entered: other processes create and delete files there meanwhile. */
    private static final List<String> GENERATED = List.of("target", "node_modules", "cluster-data", ".git");

    private LintMain() {}

    public static void main(String[] args) throws IOException {
        var files = new ArrayList<Path>();
        if (args[0].equals("format")) {
            new String(System.in.readAllBytes(), UTF_8).lines().map(Path::of).forEach(files::add);
        } else {
            for (String directory : args.length > 1 ? List.of(args).subList(1, args.length) : List.of("")) {
                collect(Path.of(directory), files);
            }
        }
        List<Path> sources = files.stream()
                .filter(file -> file.toString().matches(".*/src/.*\\.java") && Files.exists(file))
                .toList();
        List<String> problems = switch (args[0]) {
            case "analyze" -> analyze(files, sources);
            case "format", "check-format" ->
                sources.parallelStream()
                        .flatMap(file -> Format.check(file, args[0].equals("format")).stream())
                        .toList();
            default -> List.of("Unknown command " + args[0]);
        };
        problems.forEach(System.out::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    /** Analyzes each module that the last build compiled with its tests. */
    private static List<String> analyze(List<Path> files, List<Path> sources) throws IOException {
        var problems = new ArrayList<String>();
        int modules = 0;
        for (Path pom : files) {
            Path classPath = pom.resolveSibling("target/test-class-path");
            if (pom.endsWith("pom.xml") && Files.exists(classPath)) {
                String classes =
                        pom.resolveSibling("target/classes") + File.pathSeparator + Files.readString(classPath);
                for (String name : List.of("src/main/java", "src/test/java")) {
                    Path directory = pom.resolveSibling(name);
                    List<Path> own = sources.stream()
                            .filter(file -> file.startsWith(directory))
                            .toList();
                    if (!own.isEmpty()) {
                        problems.addAll(StaticAnalysis.check(own, classes));
                        System.out.println("Analyzed " + own.size() + " files in " + directory);
                    }
                }
                modules++;
            }
        }
        return modules > 0 ? problems : List.of("No module is built; run ./test --lint");
    }

    private static void collect(Path path, List<Path> files) throws IOException {
        if (!Files.isDirectory(path)) {
            files.add(path);
        } else if (!GENERATED.contains(path.getFileName().toString())) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.sorted().toList()) {
                    collect(child, files);
                }
            }
        }
    }
}
