package io.odradek.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import org.jspecify.annotations.Nullable;

/**
 * Kills every process that the tests started when this JVM exits, however it exits. A shell reads process ids from a
 * pipe and, once the pipe closes, kills those still registered. A shutdown hook would not run after a kill -9 of the
 * test JVM.
 *
 * <p>Thread-safe: every method is synchronized.
 */
public final class Reaper {
    private static final String SCRIPT = """
            trap '' INT TERM HUP
            declare -A pids
            last=()
            while read -r op rest; do
                case $op in
                    watch) pids[$rest]=1 ;;
                    forget) unset "pids[$rest]" ;;
                    last) last+=("$rest") ;;
                esac
            done
            for pid in "${!pids[@]}"; do kill -9 "$pid" 2>/dev/null; done
            for command in "${last[@]}"; do eval "$command"; done
            """;

    private static @Nullable Writer pipe;

    private Reaper() {}

    public static void watch(long pid) {
        send("watch " + pid);
    }

    public static void forget(long pid) {
        send("forget " + pid);
    }

    /**
     * Runs {@code command}, one line of bash, after this JVM has exited and the registered processes are killed. It
     * must be harmless if there is nothing to clean up.
     */
    public static void runAtExit(String command) {
        send("last " + command);
    }

    private static synchronized void send(String line) {
        try {
            if (pipe == null) {
                pipe = new ProcessBuilder("bash", "-c", SCRIPT)
                        .redirectOutput(Redirect.DISCARD)
                        .redirectError(Redirect.DISCARD)
                        .start()
                        .outputWriter();
            }
            pipe.write(line + "\n");
            pipe.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the reaper of test processes has exited", e);
        }
    }
}
