package io.odradek.testing.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** The modules of the build, and which of them a change affects. */
final class Reactor {
    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final Pattern OWN_ARTIFACT = Pattern.compile("(?m)^  (<artifactId>.*?</artifactId>)");
    /** Its tests check the manual and the scripts. */
    private static final Path OWNER_OF_OTHER_FILES = Path.of("integration-tests");

    private record Module(Path directory, String pom) {
        boolean dependsOn(Module other) {
            return OWN_ARTIFACT.matcher(other.pom).results().anyMatch(id -> pom.contains(id.group(1)));
        }
    }

    private final List<Module> modules = new ArrayList<>();

    /** Reads the modules that are built without a profile. */
    Reactor(Path root) throws IOException {
        String pom = Files.readString(root.resolve("pom.xml"));
        for (var found : MODULE.matcher(pom.substring(0, pom.indexOf("</modules>")))
                .results()
                .toList()) {
            Path directory = Path.of(found.group(1));
            modules.add(new Module(
                    directory, Files.readString(root.resolve(directory).resolve("pom.xml"))));
        }
    }

    List<Path> all() {
        return modules.stream().map(Module::directory).toList();
    }

    /** The modules that contain the given files, and those that depend on them. */
    List<Path> affectedBy(Collection<Path> files) {
        if (files.stream().anyMatch(file -> file.equals(Path.of("pom.xml")) || file.startsWith(".mvn"))) {
            return all();
        }
        var affected = new HashSet<Module>();
        var unvisited = new ArrayDeque<Module>();
        files.forEach(file -> unvisited.add(owner(file)));
        while (!unvisited.isEmpty()) {
            Module module = unvisited.remove();
            if (affected.add(module)) {
                modules.stream().filter(other -> other.dependsOn(module)).forEach(unvisited::add);
            }
        }
        return modules.stream()
                .filter(affected::contains)
                .map(Module::directory)
                .toList();
    }

    private Module owner(Path file) {
        return modules.stream()
                .filter(module -> file.startsWith(module.directory()))
                .max(Comparator.comparingInt(module -> module.directory().getNameCount()))
                .orElseGet(() -> modules.get(all().indexOf(OWNER_OF_OTHER_FILES)));
    }
}
