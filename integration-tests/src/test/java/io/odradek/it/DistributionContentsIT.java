package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The files that accompany the programs of the distribution. Starts no node. */
@Smoke
@SideBySide
final class DistributionContentsIT {
    private static final Pattern LICENCE_AND_LIBRARIES = Pattern.compile("(?s)\n\\[(\\S+)]\n(.*?)\n(?=\n)");
    private static final Pattern VERSION = Pattern.compile("-\\d+(\\.\\d+)+(?!-api).*\\.jar");

    private final Path home = Distribution.underTest().home();

    @Test
    void everyLibraryIsListedUnderALicenceWhoseTextIsIncluded() throws IOException {
        Set<String> listed = new TreeSet<>();
        String list = Files.readString(home.resolve("licenses/THIRD-PARTY.txt"));
        for (var section : LICENCE_AND_LIBRARIES.matcher(list).results().toList()) {
            assertTrue(Files.exists(home.resolve("licenses/" + section.group(1) + ".txt")), section.group(1));
            listed.addAll(List.of(section.group(2).split("\\s+")));
        }
        Set<String> shipped = new TreeSet<>();
        try (Stream<Path> files = Files.walk(home.resolve("libs"))) {
            files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".jar") && !name.startsWith("odradek-"))
                    .forEach(name -> shipped.add(VERSION.matcher(name).replaceFirst("")));
        }
        assertEquals(shipped, listed);
        assertTrue(Files.exists(home.resolve("NOTICE")));
    }

    @Test
    void everyLinkOfTheManualWorksInTheDistribution() throws IOException {
        List<Path> pages = PagesTest.files("docs", ".md").stream()
                .map(page -> home.resolve(PagesTest.ROOT.relativize(page)))
                .toList();
        assertEquals(List.of(), PagesTest.brokenLinks(pages));
    }
}
