package io.odradek.tools.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Handles Ctrl-C and SIGTERM for a command that must print its final output before it exits. */
public final class ShutdownHooks {
    private ShutdownHooks() {}

    /**
     * Registers a shutdown hook that stops the command and waits for it to finish.
     *
     * @param stop called on the hook's thread
     * @param finished counted down when the command has printed everything
     * @param timeoutSeconds how long to wait for {@code finished}
     */
    public static void stopGracefully(Runnable stop, CountDownLatch finished, int timeoutSeconds) {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
            stop.run();
            await(finished, timeoutSeconds);
        }));
    }

    private static void await(CountDownLatch finished, int timeoutSeconds) {
        try {
            var _ = finished.await(timeoutSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
