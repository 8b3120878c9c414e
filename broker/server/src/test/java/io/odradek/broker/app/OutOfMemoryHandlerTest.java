package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.DefaultEventLoop;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.junit.jupiter.api.Test;

/** Every kind of OutOfMemoryError yields a message that names the setting to raise. */
final class OutOfMemoryHandlerTest {
    private static String describe(Throwable thrown) {
        return OutOfMemoryHandler.describe(thrown).orElse("");
    }

    @Test
    void everyKindNamesItsSetting() {
        assertTrue(describe(new OutOfMemoryError("Java heap space")).contains("-Xmx"));
        assertTrue(describe(new OutOfMemoryError(
                        "Cannot reserve 9 bytes of direct buffer memory (allocated:" + " 1, limit: 2)"))
                .contains("-XX:MaxDirectMemorySize"));
        assertTrue(describe(new OutOfMemoryError("unable to create native thread: possibly out of memory or"
                        + " process/resource limits reached"))
                .contains("ulimit -u"));
        assertTrue(describe(new OutOfMemoryError("Metaspace")).contains("MaxMetaspaceSize"));
    }

    @Test
    void aCauseCountsAndOtherErrorsDoNot() {
        OutOfMemoryError cause = new OutOfMemoryError("Java heap space");
        assertTrue(describe(new CompletionException(cause)).contains("-Xmx"));
        assertEquals(Optional.empty(), OutOfMemoryHandler.describe(new IllegalStateException("a bug")));
        assertEquals(Optional.empty(), OutOfMemoryHandler.describe(null));
    }

    /** Netty catches what its tasks throw. */
    @Test
    void errorSwallowedByAnEventLoopIsDetected() throws InterruptedException {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        BlockingQueue<String> reported = new LinkedBlockingQueue<>();
        Configurator.setRootLevel(Level.WARN); // config/log4j2.xml logs at least this much.
        OutOfMemoryHandler.install(reported::add);
        DefaultEventLoop loop = new DefaultEventLoop();
        try {
            loop.execute(() -> {
                throw new OutOfMemoryError("unable to create native thread: on purpose");
            });
            String message = reported.poll(20, TimeUnit.SECONDS);
            assertTrue(String.valueOf(message).contains("ulimit -u"), message);
        } finally {
            Configurator.setRootLevel(Level.ERROR);
            Thread.setDefaultUncaughtExceptionHandler(before);
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
