package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The parts of a {@code java} command line that apply to a tool that runs in this JVM. */
record JavaLaunch(String classPath, Map<String, String> properties, String mainClass, List<String> args) {
    /** With this environment, a script prints the arguments of its JVM, each followed by NUL, instead of starting it. */
    private static final Map<String, String> DRY_RUN = Map.of("JAVA_HOME", printingJavaHome());

    /** The arguments that a script would give its JVM. */
    static List<String> argumentsOf(Command script) {
        List<String> words = List.of(script.environment(DRY_RUN).run().ok().split("\0", -1));
        return words.subList(0, words.size() - 1);
    }

    /** Parses JVM options, {@code -cp} and its value, the main class and its arguments, in this order. */
    static JavaLaunch parse(List<String> line) {
        int cp = line.indexOf("-cp");
        if (cp < 0) {
            throw new IllegalArgumentException("not the arguments of a JVM: " + line);
        }
        var properties = new HashMap<String, String>();
        for (String option : line.subList(0, cp)) {
            if (option.startsWith("-D")) {
                String[] parts = option.substring(2).split("=", 2);
                properties.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        properties.put("java.class.path", line.get(cp + 1));
        return new JavaLaunch(line.get(cp + 1), properties, line.get(cp + 2), line.subList(cp + 3, line.size()));
    }

    private static String printingJavaHome() {
        try {
            Path home = Files.createTempDirectory("printing-java");
            Path release = Files.copy(Path.of(System.getProperty("java.home"), "release"), home.resolve("release"));
            Path bin = Files.createDirectory(home.resolve("bin"));
            Path java = Files.writeString(bin.resolve("java"), "#!/bin/sh\nprintf '%s\\0' \"$@\"\n");
            Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
            List.of(home, release, bin, java).forEach(path -> path.toFile().deleteOnExit());
            return home.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
