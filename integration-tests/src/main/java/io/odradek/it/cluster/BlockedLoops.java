package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node's log says of event loops that waited for something. Only what is certain counts: a
 * loop that was blocked, by its thread's times, in a call that can block for any time. One that
 * computed for long, or waited for a lock that a thread without a processor held, says more about
 * the machine.
 */
public final class BlockedLoops {
    private static final Pattern REPORT =
            Pattern.compile("The event loop (\\S+) has been held up for (\\d+) ms: it ran for \\d+ ms and was"
                    + " blocked for (\\d+) ms");

    private static final int BLOCKED_MS = 150;

    /** Names, consoles, other processes, flushes, and whoever waits for another thread. */
    private static final Pattern BLOCKING =
            Pattern.compile("(?s)InetAddress\\.getAllByName|InetAddress\\.getByName|lookupByName"
                    + "|FileOutputStream\\.write|FileDispatcherImpl\\.force|Thread\\.sleep"
                    + "|CompletableFuture\\.(get|join)\\(|CountDownLatch\\.await"
                    + "|FutureTask\\.get|DefaultPromise\\.await|java\\.net\\.Socket\\.connect"
                    + "|ProcessImpl\\.waitFor|BlockingQueue\\.(put|take)");

    private BlockedLoops() {}

    /** The reports in a log; none where there is no log. */
    public static List<String> in(Path log) {
        return among(NodeLog.lines(log));
    }

    static List<String> among(List<String> lines) {
        var found = new ArrayList<String>();
        for (int i = 0; i < lines.size(); i++) {
            Matcher report = REPORT.matcher(lines.get(i));
            if (!report.find() || Integer.parseInt(report.group(3)) < BLOCKED_MS) {
                continue;
            }
            int end = i + 1;
            while (end < lines.size() && lines.get(end).startsWith("\tat ")) {
                end++;
            }
            String entry = String.join("\n", lines.subList(i, end));
            if (BLOCKING.matcher(entry).find()) {
                found.add(entry);
            }
        }
        return found;
    }
}
