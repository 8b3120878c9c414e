package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compiles a program of {@code benchmarks/src/main/c}. */
public final class NativeBuild {
    private static final Path SOURCES = Path.of("benchmarks/src/main/c");
    private static final Path TARGET = Path.of("benchmarks/target/native").toAbsolutePath();

    private NativeBuild() {}

    /** Returns the absolute path of the result. */
    public static Path compile(String name, String... options) throws IOException {
        Path output = Files.createDirectories(TARGET).resolve(name);
        var args = new ArrayList<>(List.of("-O2", "-Wall", "-U_FORTIFY_SOURCE", "-o", output.toString()));
        args.add(SOURCES.resolve(name + ".c").toString());
        args.addAll(List.of(options));
        Command.of("cc", args.toArray(String[]::new)).run().ok();
        return output;
    }
}
