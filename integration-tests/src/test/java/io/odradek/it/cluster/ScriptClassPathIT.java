package io.odradek.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each command gets only some of the distribution's jars, while its other tests may run with all of them. */
@SideBySide
final class ScriptClassPathIT {
    private final Distribution dist = Distribution.underTest();

    @Test
    void everyCommandFindsAllClassesThatItsCodeNames() throws IOException {
        Set<String> missing = new TreeSet<>();
        int checked = 0;
        try (Stream<Path> scripts = Files.list(dist.home().resolve("bin"))) {
            for (Path script : scripts.toList()) {
                if (Files.readString(script).contains("\nrun_tool io.odradek.")) {
                    String name = String.valueOf(script.getFileName());
                    // kafka-dump-log.sh gets the controller's jars only with this option.
                    var command = Command.script(dist, name, "--cluster-metadata-decoder");
                    missingFor(JavaLaunch.parse(JavaLaunch.argumentsOf(command)))
                            .forEach(reference -> missing.add(name + ": " + reference));
                    checked++;
                }
            }
        }
        assertEquals("", String.join("\n", missing));
        assertTrue(checked > 30, checked + " scripts");
    }

    /** Follows the references of the commands' own classes. Shared modules have code that only a node calls. */
    private static List<String> missingFor(JavaLaunch launch) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (String jar : launch.classPath().split(":", -1)) {
            jars.add(Path.of(jar).toUri().toURL());
        }
        List<String> missing = new ArrayList<>();
        Deque<String> open = new ArrayDeque<>(List.of(launch.mainClass().replace('.', '/')));
        Set<String> seen = new HashSet<>(open);
        try (var loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            while (!open.isEmpty()) {
                String user = open.remove();
                for (String used : classesNamedBy(loader, user)) {
                    if (!seen.add(used)) {
                        continue;
                    }
                    if (loader.getResource(used + ".class") == null) {
                        missing.add(user + " needs " + used);
                    } else if (used.startsWith("io/odradek/tools/")) {
                        open.add(used);
                    }
                }
            }
        }
        return missing;
    }

    private static List<String> classesNamedBy(ClassLoader loader, String name) throws IOException {
        List<String> names = new ArrayList<>();
        try (InputStream in = loader.getResource(name + ".class").openStream()) {
            for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry type && !type.asSymbol().isArray()) {
                    names.add(type.asInternalName());
                } else if (entry instanceof Utf8Entry text && text.stringValue().matches("Lio/odradek/[\\w/$]+;")) {
                    // An annotation names its subcommands and converters in this form.
                    names.add(text.stringValue().substring(1, text.length() - 1));
                }
            }
        }
        return names;
    }
}
