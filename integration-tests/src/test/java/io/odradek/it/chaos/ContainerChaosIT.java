package io.odradek.it.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.TestImage;
import io.odradek.it.cluster.Distribution;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A short chaos run on three containers managed by Testcontainers. They are killed, frozen, stopped and partitioned,
 * and must violate no guarantee. Off by default, because the build already has other chaos runs.
 */
@EnabledIfSystemProperty(named = "chaos.minutes", matches = ".+", disabledReason = "enable with -Dchaos.minutes=0.5")
final class ContainerChaosIT {
    private static final Path HOME = Path.of("target/chaos").toAbsolutePath();
    private static final double MINUTES = Double.parseDouble(System.getProperty("chaos.minutes", "0"));
    private static final int EXIT_UNFINISHED = 3;

    @Test
    void containersUnderFaultsViolateNoGuarantee() throws Exception {
        TestImage.require();
        int status = run();
        // A slow machine may miss the run's deadline for the end conditions. Only that outcome is retried.
        assertEquals(0, status == EXIT_UNFINISHED ? run() : status, "see the report above");
    }

    private static int run() throws Exception {
        var options = new ChaosOptions();
        options.minutes = MINUTES;
        options.docker = true;
        options.dist = Distribution.underTest().home();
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
