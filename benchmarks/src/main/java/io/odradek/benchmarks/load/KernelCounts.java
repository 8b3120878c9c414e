package io.odradek.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What some processes ask of the kernel during a piece of work, as {@code perf stat} counts it. That needs root. */
public record KernelCounts(double systemCalls, double fileReads, double contextSwitches) {
    private static final List<String> EVENTS =
            List.of("raw_syscalls:sys_enter", "syscalls:sys_enter_pread64", "context-switches");

    /**
     * @param work returns how many requests it made
     * @return the counts for each request
     * @throws IOException if perf is missing, or may not count these events
     */
    public static KernelCounts perRequest(List<Long> pids, Callable<Long> work) throws Exception {
        String targets = pids.stream().map(String::valueOf).collect(Collectors.joining(","));
        // It counts while cat runs, and cat's echo shows that it has begun.
        Process perf = new ProcessBuilder(
                        "perf", "stat", "-x", ",", "-e", String.join(",", EVENTS), "-p", targets, "--", "cat")
                .start();
        try {
            long requests;
            try (var input = perf.getOutputStream()) {
                input.write('\n');
                input.flush();
                requests = perf.getInputStream().read() < 0 ? 0 : work.call();
            }
            String report = new String(perf.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            double[] counts = new double[EVENTS.size()];
            for (int i = 0; i < counts.length; i++) {
                var line =
                        Pattern.compile("(?m)^(\\d+),,".concat(EVENTS.get(i))).matcher(report);
                if (!line.find()) {
                    throw new IOException("perf did not count " + EVENTS.get(i) + ": " + report.strip());
                }
                counts[i] = Double.parseDouble(line.group(1)) / requests;
            }
            return new KernelCounts(counts[0], counts[1], counts[2]);
        } finally {
            perf.destroyForcibly();
        }
    }
}
