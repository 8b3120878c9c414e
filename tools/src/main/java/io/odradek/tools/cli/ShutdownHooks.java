package io.odradek.tools.cli;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Ctrl-C and SIGTERM for a command that has something to say before it ends. */
public final class ShutdownHooks {
    private ShutdownHooks() {}

    /**
     * The process, when it is asked to end, asks the command to stop and waits for its last words.
     *
     * @param stop called on a thread of its own
     * @param finished counted down when the command has said all
     * @param timeoutSeconds how long that may take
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
