package io.odradek.benchmarks.load;

import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time of the nodes' JIT compiler threads.
 *
 * @param seconds by the thread's directory in /proc, because a JVM ends idle compiler threads and starts new ones
 */
public record CompilerTime(Map<Path, Double> seconds) {
    /** Linux truncates "C2 CompilerThread0" to 15 characters. */
    private static final String THREAD_NAME = " CompilerThre)";

    public static CompilerTime of(ProcessCluster cluster) throws IOException {
        var seconds = new HashMap<Path, Double>();
        for (NodeProcess node : cluster.nodes()) {
            try (var threads = Files.newDirectoryStream(Path.of("/proc", String.valueOf(node.pid()), "task"))) {
                for (Path thread : threads) {
                    String stat = stat(thread);
                    if (stat.contains(THREAD_NAME)) {
                        seconds.put(thread, ProcessStats.cpuSeconds(stat));
                    }
                }
            }
        }
        return new CompilerTime(seconds);
    }

    private static String stat(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException _) {
            // The thread has ended.
            return "";
        }
    }

    public double secondsSince(CompilerTime earlier) {
        return seconds.entrySet().stream()
                .mapToDouble(thread -> thread.getValue() - earlier.seconds.getOrDefault(thread.getKey(), 0.0))
                .sum();
    }
}
