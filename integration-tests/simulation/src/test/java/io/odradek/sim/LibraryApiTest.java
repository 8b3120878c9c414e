package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that programs written against the documented library API of a release still compile. The API includes the
 * simulated disk and network from the test jars, which this module has on its class path.
 */
final class LibraryApiTest {
    private static final Path FILE = Path.of("../released/library.txt");
    private static final String INDENT = "  ";
    private static final String ABSTRACT = "abstract ";

    @Test
    void everyReleasedTypeAndMemberStillExists() throws IOException, ClassNotFoundException {
        Map<String, Set<String>> promised = parse(Files.readAllLines(FILE));
        assertTrue(promised.size() > 200, "types listed: " + promised.size());
        if (Boolean.getBoolean("library.record")) {
            record(promised);
        }
        assertEquals(List.of(), broken(promised), "keep a deprecated forwarder; see released/README.md");
    }

    @Test
    void aMissingTypeOrMemberAndANewAbstractMethodAreReported() {
        assertEquals(
                List.of(
                        "java.lang.Missing is missing",
                        "java.lang.Runnable has lost stop(): void",
                        "java.lang.Runnable has gained abstract run(): void"),
                broken(parse(List.of("java.lang.Missing", "java.lang.Runnable", "  stop(): void"))));
    }

    private static Map<String, Set<String>> parse(List<String> lines) {
        Map<String, Set<String>> types = new TreeMap<>();
        Set<String> members = new TreeSet<>();
        for (String line : lines) {
            if (line.startsWith(INDENT)) {
                members.add(line.strip());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                members = types.computeIfAbsent(line, _ -> new TreeSet<>());
            }
        }
        return types;
    }

    private static List<String> broken(Map<String, Set<String>> promised) {
        List<String> broken = new ArrayList<>();
        promised.forEach((name, members) -> {
            try {
                compare(load(name), members, broken);
            } catch (ClassNotFoundException e) {
                broken.add(name + " is missing");
            }
        });
        return broken;
    }

    private static void compare(Class<?> type, Set<String> promised, List<String> broken) {
        if (!isVisible(type.getModifiers())) {
            broken.add(type.getName() + " is not public");
        }
        Set<String> declared = declaredMembers(type);
        Set<String> offered = new TreeSet<>(declared);
        Stream.of(type.getMethods()).map(LibraryApiTest::signature).forEach(offered::add);
        for (String member : promised) {
            // An abstract method may get a default implementation.
            if (!offered.contains(member) && !offered.contains(member.replace(ABSTRACT, ""))) {
                broken.add(type.getName() + " has lost " + member);
            }
        }
        for (String member : declared) {
            if (member.startsWith(ABSTRACT) && !type.isSealed() && !promised.contains(member)) {
                broken.add(type.getName() + " has gained " + member);
            }
        }
    }

    /** Adds the current members of the listed types. Broken promises stay in the file. */
    private static void record(Map<String, Set<String>> promised) throws IOException, ClassNotFoundException {
        List<String> lines = new ArrayList<>(Files.readAllLines(FILE));
        lines.removeIf(line -> !line.startsWith("#"));
        for (var type : promised.entrySet()) {
            type.getValue().addAll(declaredMembers(load(type.getKey())));
            lines.add(type.getKey());
            type.getValue().forEach(member -> lines.add(INDENT + member));
        }
        Files.write(FILE, lines);
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, LibraryApiTest.class.getClassLoader());
    }

    private static Set<String> declaredMembers(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .map(LibraryApiTest::signature)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String signature(Member member) {
        String prefix = Modifier.isAbstract(member.getModifiers())
                ? ABSTRACT
                : Modifier.isStatic(member.getModifiers()) ? "static " : "";
        return switch (member) {
            case Field field ->
                prefix + field.getName() + ": " + field.getType().getTypeName();
            case Method method ->
                prefix + method.getName() + parameters(method) + ": "
                        + method.getReturnType().getTypeName();
            default -> "new" + parameters((Executable) member);
        };
    }

    private static String parameters(Executable executable) {
        return Stream.of(executable.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
