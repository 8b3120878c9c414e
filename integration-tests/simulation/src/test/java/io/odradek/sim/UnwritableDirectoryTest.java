package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.log.io.FlakyDisk.Errno;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A starting broker cannot store the served offset in some of its two log directories. */
@VirtualTime
final class UnwritableDirectoryTest {
    private final TieredScript script = new TieredScript(Map.of(), 4, 2);
    private final SimHost host = script.host(4);

    private void restartWith(Errno errno, int unwritable) {
        List<Path> directories = host.drives().logDirs().subList(0, unwritable);
        script.kill(4);
        host.brokerDisk()
                .fail(
                        errno,
                        0,
                        Integer.MAX_VALUE,
                        path -> directories.contains(path.getParent())
                                && path.toString().matches(".*served-offset.+"));
        host.start();
    }

    private int onlineDirectories() {
        return Objects.requireNonNull(script.image().brokers().get(4)).logDirs().size();
    }

    @Test
    void theOtherDirectoryServes() {
        restartWith(Errno.EACCES, 1);
        script.await("broker 4 is in service", () -> script.broker(4).isInService());
        assertEquals(1, onlineDirectories());
    }

    @ParameterizedTest
    @CsvSource({"EMFILE, 1", "EACCES, 2"})
    void theBrokerWaitsIfTheShortagePassesOrNoOtherDirectoryIsLeft(Errno errno, int unwritable) {
        restartWith(errno, unwritable);
        script.run(15_000);
        assertFalse(script.broker(4).isInService());

        host.brokerDisk().heal();
        script.await("broker 4 is in service", () -> script.broker(4).isInService());
        assertEquals(2, onlineDirectories());
    }
}
