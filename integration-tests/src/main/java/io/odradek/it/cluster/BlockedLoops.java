package io.odradek.it.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds reports of blocked event loops in a node's log. Only certain cases count: the thread's times show that it was
 * blocked, and its stack shows a call that can block indefinitely. A loop that computed for long, or waited for a lock
 * held by a descheduled thread, more likely indicates an overloaded machine.
 */
public final class BlockedLoops {
    /** Also matches the wording of earlier releases, whose nodes run in upgrade tests. */
    private static final Pattern REPORT = Pattern.compile(
            "[Ee]vent loop (\\S+) has been (?:stalled|held up) for (\\d+) ms[^\\n]*? blocked for (\\d+) ms");

    private static final int BLOCKED_MS = 150;

    /** DNS lookups, console output, child processes, fsyncs, and waits for another thread. */
    private static final Pattern BLOCKING =
            Pattern.compile("(?s)InetAddress\\.getAllByName|InetAddress\\.getByName|lookupByName"
                    + "|FileOutputStream\\.write|FileDispatcherImpl\\.force|Thread\\.sleep"
                    + "|CompletableFuture\\.(get|join)\\(|CountDownLatch\\.await"
                    + "|FutureTask\\.get|DefaultPromise\\.await|java\\.net\\.Socket\\.connect"
                    + "|ProcessImpl\\.waitFor|BlockingQueue\\.(put|take)");

    private BlockedLoops() {}

    /** Returns the reports in a log, or none if the file does not exist. */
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
            // A node that halts waits for its last log line on purpose.
            if (BLOCKING.matcher(entry).find() && !entry.contains("app.Main.halt(")) {
                found.add(entry);
            }
        }
        return found;
    }
}
