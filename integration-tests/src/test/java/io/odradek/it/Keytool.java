package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintStream;
import java.util.List;

/** Runs the JDK's keytool in this JVM, which saves 2 s of CPU time per call. The build opens its package. */
public final class Keytool {
    private Keytool() {}

    public static void run(List<String> args) {
        try {
            Class<?> main = Class.forName("sun.security.tools.keytool.Main");
            Object status = main.getMethod("run", String[].class, PrintStream.class)
                    .invoke(main.getConstructor().newInstance(), args.toArray(String[]::new), System.out);
            assertEquals(0, status, "keytool " + args);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Failed to run keytool " + args, e);
        }
    }
}
