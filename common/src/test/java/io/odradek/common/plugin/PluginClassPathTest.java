package io.odradek.common.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PluginClassPathTest {
    @Test
    void theShippedClientLibraryComesFirstAndTheNodesOtherJarsAreLeftOut(@TempDir Path home) throws IOException {
        List<String> expected = List.of(
                "libs/kafka-clients-4.jar",
                "libs/odradek-broker-plugins-1.jar",
                "libs/plugins/vendor.jar",
                "libs/kafka-clients-3.jar",
                "libs/netty-1.jar",
                "wild/a.jar",
                "one.jar",
                "libs/jackson-core-2.jar");
        for (String file : Stream.concat(expected.stream(), Stream.of("libs/netty-2.jar", "wild/notes.txt"))
                .toList()) {
            Files.createDirectories(home.resolve(file).resolveSibling(""));
            Files.createFile(home.resolve(file));
        }
        Files.writeString(
                home.resolve("libs/distribution.jars"),
                "./jackson-core-2.jar:./netty-2.jar:./kafka-clients-4.jar:./odradek-broker-plugins-1.jar");
        assertEquals(
                expected.stream().map(home::resolve).toList(),
                PluginClassPath.of(new NioDisk(), home.resolve("libs"), home + "/wild/*::" + home + "/one.jar"));
    }

    @Test
    void aPluginsOwnLibraryWinsButTheNodesInterfacesAreShared() throws Exception {
        try (var loader = PluginClassPath.loaderOf(List.of(location(Test.class), location(NioDisk.class)))) {
            assertNotSame(Test.class, loader.loadClass(Test.class.getName()));
            assertSame(NioDisk.class, loader.loadClass(NioDisk.class.getName()));
        }
    }

    private static Path location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
