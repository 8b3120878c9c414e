package io.odradek.common.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class BuildInfoTest {
    private static final String HASH = "0123456789abcdef0123456789abcdef01234567\n";
    private static final String PLACEHOLDER = "$Format:%H$\n";

    @Test
    void theBuildFillsInTheVersion() {
        String version = BuildInfo.CURRENT.version();
        assertTrue(version.matches("\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?"), version);
    }

    @Test
    void theCommitComesFromACloneOrFromAnArchive() {
        assertEquals(new BuildInfo("1.2.3", "01234567"), BuildInfo.of("1.2.3\n", HASH, PLACEHOLDER));
        assertEquals(new BuildInfo("1.2.3", "01234567"), BuildInfo.of("1.2.3\n", "", HASH));
    }

    @Test
    void withoutEitherTheCommitIsUnknown() {
        for (String head : new String[] {"", "fatal: detected dubious ownership in repository at '/src'\n"}) {
            assertEquals(
                    "1.2.3, commit unknown",
                    BuildInfo.of("1.2.3", head, PLACEHOLDER).toString());
        }
    }
}
