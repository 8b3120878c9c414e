package io.odradek.testing.queue;

import io.odradek.testing.queue.Job.Sharing;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds a built module's test classes, and their class path, without loading them. */
final class TestClasses {
    /** The module whose classes named *IT start clusters. */
    private static final Path CLUSTER_TESTS = Path.of("integration-tests");

    private static final String ALL_TAGS = "any() | none()";

    private TestClasses() {}

    /**
     * @param named {@code CLASS[#METHOD]} patterns, with * for any text; if there are none, every class is chosen
     * @param clusterTags the tag expression that cluster tests must match unless they are named
     */
    static List<Job> of(Path module, List<String> named, String clusterTags) throws IOException {
        var jobs = new ArrayList<Job>();
        for (Path file : files(module.resolve("target/test-classes"), "[^$]*(Test|IT)\\.class", Integer.MAX_VALUE)) {
            ClassModel model = ClassFile.of().parse(file);
            if (model.flags().has(AccessFlag.ABSTRACT)) {
                continue;
            }
            String name = model.thisClass().asInternalName().replace('/', '.');
            var suite = new Job.Suite(module, name.endsWith("IT"));
            boolean cluster = suite.packaged() && module.equals(CLUSTER_TESTS);
            Sharing sharing = has(model, "VirtualTime")
                    ? Sharing.SPARE
                    : cluster && !has(model, "SideBySide") ? Sharing.ALONE : Sharing.SHARED;
            var job = new Job.TestClass(suite, name, "*", cluster && named.isEmpty() ? clusterTags : ALL_TAGS, sharing);
            for (String pattern : named.isEmpty() ? List.of("*") : named) {
                job.chosenBy(pattern).ifPresent(jobs::add);
            }
        }
        return jobs;
    }

    /** Like Failsafe, it gives packaged tests the module's jar. */
    static String classPath(Job.Suite suite) throws IOException {
        Path target = suite.module().resolve("target").toAbsolutePath();
        List<Path> jars = suite.packaged() ? files(target, "odradek-.*(?<!-tests)\\.jar", 1) : List.of();
        return String.join(
                File.pathSeparator,
                target.resolve("test-classes").toString(),
                (jars.isEmpty() ? target.resolve("classes") : jars.getFirst()).toString(),
                Files.readString(target.resolve("test-class-path")));
    }

    private static List<Path> files(Path directory, String namePattern, int depth) throws IOException {
        Predicate<Path> wanted = file -> file.getFileName().toString().matches(namePattern);
        try (Stream<Path> all = Files.walk(directory, depth)) {
            return all.filter(wanted).sorted().toList();
        }
    }

    private static boolean has(ClassModel model, String annotation) {
        return model.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(found -> found.annotations().stream())
                .anyMatch(found -> found.classSymbol().displayName().equals(annotation));
    }
}
