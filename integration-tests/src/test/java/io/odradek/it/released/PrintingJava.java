package io.odradek.it.released;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A fake Java installation for the scripts to find. Its {@code java} only prints its arguments. */
final class PrintingJava {
    private static final String PROGRAM = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n";

    private final Distribution dist;
    private final Path home;

    /**
     * The Java command line that a script ran.
     *
     * @param words all arguments; empty if the script exited without starting Java
     * @param classPath the program's class path
     * @param main the main class and its arguments
     * @param script the script's own result
     */
    record Asked(List<String> words, String classPath, List<String> main, Result script) {}

    /**
     * @param folder an empty directory
     */
    PrintingJava(Distribution dist, Path folder) throws IOException {
        this.dist = dist;
        this.home = folder;
        Path java = Files.createDirectories(folder.resolve("bin")).resolve("java");
        Files.writeString(java, PROGRAM);
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"99\"\n");
        if (!java.toFile().setExecutable(true)) {
            throw new IOException(java + " cannot be made executable");
        }
    }

    Asked run(String script, Map<String, String> environment, String... args) {
        Result result = Command.script(dist, script, args)
                .environment(environment)
                .environment(Map.of("JAVA_HOME", home.toString()))
                .run();
        List<String> words = result.out().lines().toList();
        int at = words.indexOf("-cp");
        return at < 0
                ? new Asked(List.of(), "", List.of(), result)
                : new Asked(words, words.get(at + 1), words.subList(at + 2, words.size()), result);
    }
}
