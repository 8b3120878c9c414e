package io.odradek.testkit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The jars of one directory that is nested in the kit's jar, with an index of their entries. Immutable. */
final class NestedJars {
    private static final String ROOT = "/META-INF/odradek-testkit/";

    /** Has the form {@code ./a.jar:./b.jar}. */
    private static final String LIBRARY_LIST = "libraries.txt";

    private final List<NestedJar> jars = new ArrayList<>();

    /** The first jar that has each entry. */
    private final Map<String, NestedJar> index = new HashMap<>(1 << 16);

    /**
     * @param directory empty, or with a trailing slash
     * @param firstJar the jar whose libraries the directory's list names
     */
    NestedJars(String directory, String firstJar) throws IOException {
        String libraries;
        try (InputStream in = nested(directory + LIBRARY_LIST).openStream()) {
            libraries = new String(in.readAllBytes(), UTF_8).strip().replace("./", "");
        }
        for (String name : (firstJar + ":" + libraries).split(":")) {
            var jar = new NestedJar(nested(directory + name), Runtime.version().feature());
            jars.add(jar);
            for (String entry : jar.names()) {
                index.putIfAbsent(entry, jar);
            }
        }
    }

    private static URL nested(String name) {
        URL url = NestedJars.class.getResource(ROOT + name);
        if (url == null) {
            throw new IllegalStateException("The jar of odradek-testkit is incomplete: it lacks " + ROOT + name
                    + ". Use the jar as Maven packages it, without removing its nested jars.");
        }
        return url;
    }

    List<NestedJar> all() {
        return jars;
    }

    @Nullable
    NestedJar withEntry(String name) {
        return index.get(name);
    }
}
