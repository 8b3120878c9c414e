package io.odradek.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The first test in the manual must be the one that {@code testkit/examples/run} runs. */
final class FirstExampleTest {
    @Test
    void theManualShowsTheExampleWithoutItsImports() throws IOException {
        String page = Files.readString(Path.of("../../docs/use/testing.md"));
        String shown = page.split("```java\\R", 2)[1].split("```", 2)[0];
        String source = Files.readString(Path.of("../examples/junit/src/test/java/example/FirstTest.java"));
        assertEquals(source.replaceAll("(?m)^(package|import) .*", "").strip(), shown.strip());
    }
}
