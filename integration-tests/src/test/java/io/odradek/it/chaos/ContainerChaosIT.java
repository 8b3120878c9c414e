package io.odradek.it.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.TestImage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A short run of chaos on three containers that Testcontainers keeps: killed, frozen, stopped and
 * cut off from each other, they break no promise. The build has chaos enough without it.
 */
@EnabledIfSystemProperty(named = "chaos.minutes", matches = ".+", disabledReason = "asked for by -Dchaos.minutes=0.5")
final class ContainerChaosIT {
    private static final Path HOME = Path.of("target/chaos").toAbsolutePath();
    private static final double MINUTES = Double.parseDouble(System.getProperty("chaos.minutes", "0"));
    private static final int EXIT_UNFINISHED = 3;

    @Test
    void containersUnderFaultsViolateNoGuarantee() throws Exception {
        TestImage.require();
        int status = run();
        // A slow machine may need longer than a run waits for the end: that alone is tried again.
        assertEquals(0, status == EXIT_UNFINISHED ? run() : status, "the report above says why");
    }

    private static int run() throws Exception {
        var options = new ChaosOptions();
        options.minutes = MINUTES;
        options.docker = true;
        options.image = TestImage.NAME;
        options.seed = Long.getLong("chaos.seed", options.seed);
        return new ChaosRun(
                        options,
                        HOME,
                        (chosen, directory) -> new TestcontainersEnvironment(ChaosRun.NODES, chosen.image, directory))
                .run()
                .exitStatus();
    }
}
