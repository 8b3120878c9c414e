package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A build must fail because of its change, not by chance: only {@code integration-tests/soak} draws fresh seeds. */
final class FixedSeedsTest {
    private static final Pattern FRESH_SEED = Pattern.compile("new (Splittable)?Random\\((\\)|System\\.)"
            + "|long (\\w*[sS]eed|first|base) = [^;]*(nanoTime|currentTimeMillis|ThreadLocalRandom)");

    @Test
    void noTestTakesItsSeedFromTheClock() throws IOException {
        var tests = PagesTest.files(".java").stream()
                .filter(file -> file.toString().contains("/src/test/"))
                .toList();
        assertTrue(tests.size() > 300, "test sources found: " + tests.size());
        var found = new ArrayList<String>();
        for (Path test : tests) {
            FRESH_SEED.matcher(Files.readString(test)).results().forEach(seed -> found.add(test + ": " + seed.group()));
        }
        assertEquals(List.of(), found, "use the system property odradek.firstSeed, with the default 1");
    }
}
