package io.odradek.testing.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs on this repository's own modules. */
final class ReactorTest {
    private final Reactor reactor;

    ReactorTest() throws IOException {
        reactor = new Reactor(Path.of("../.."));
    }

    @Test
    void aChangeAffectsItsModuleAndAllThatDependOnIt() {
        List<String> affected = affectedBy("controller/src/main/java/Any.java");
        assertTrue(affected.containsAll(List.of("controller", "broker/server", "testkit/api", "integration-tests")));
        assertFalse(affected.contains("controller/metadata"));
        assertFalse(affected.contains("raft"));
    }

    @Test
    void aFileBelongsToTheInnermostModule() {
        assertEquals(List.of("integration-tests/fuzzing"), affectedBy("integration-tests/fuzzing/pom.xml"));
    }

    @Test
    void theRootPomAffectsEverythingAndAPageTheTestsOfTheManual() {
        assertEquals(reactor.all(), reactor.affectedBy(List.of(Path.of("pom.xml"))));
        assertEquals(List.of("integration-tests"), affectedBy("docs/operate/tls.md"));
    }

    private List<String> affectedBy(String file) {
        return reactor.affectedBy(List.of(Path.of(file))).stream()
                .map(Path::toString)
                .toList();
    }
}
