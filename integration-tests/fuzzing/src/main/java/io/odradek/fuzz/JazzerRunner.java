package io.odradek.fuzz;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs Jazzer on one parser in a separate process, because libFuzzer, its engine, exits the process that it runs in.
 *
 * @param work the directory that keeps inputs with new coverage for the next run
 */
record JazzerRunner(Corpus corpus, Path work) {
    /** The timeout for one input. Most take microseconds, but the machine may be busy. */
    private static final int HANG_SECONDS = 120;

    private static final int FINDINGS_MAX = 10;

    /** The maximum size of one parser's corpus up to which non-failing inputs are added. */
    private static final int COVERAGE_BYTES_MAX = 4000;

    private static final String HOOKS = "com.code_intelligence.jazzer.sanitizers.";

    private static final Pattern FAULT =
            Pattern.compile("(?:== Java Exception: |Caused by: |.*ERROR: libFuzzer: )(.*)");
    private static final Pattern WRITTEN = Pattern.compile(".*Test unit written to (.*)");

    /** Fuzzes the parser, and returns a description of each failure that was added to the corpus. */
    List<String> run(FuzzedParser parser, Duration time) throws IOException, InterruptedException {
        Path parserDirectory = work.resolve(parser.name());
        Path seeds = Files.createDirectories(parserDirectory.resolve("seeds"));
        Path found = Files.createDirectories(parserDirectory.resolve("found"));
        seed(parser, seeds);
        Path log = parserDirectory.resolve("log");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-XX:+EnableDynamicAgentLoading",
                "-Xshare:off",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerTarget.class.getName(),
                "--target_args=" + parser,
                "--instrumentation_includes=io.odradek.**",
                "--custom_hook_includes=io.odradek.**",
                // Generated protobuf code: thousands of branches that are not ours.
                "--instrumentation_excludes=io.odradek.wire.control.**",
                "--custom_hook_excludes=io.odradek.wire.control.**",
                // Operators may supply regular expressions, and the hooks would distort the memory measurement.
                "--disabled_hooks=" + HOOKS + "RegexInjection:" + HOOKS + "RegexRoadblocks",
                "--keep_going=" + FINDINGS_MAX,
                "--reproducer_path=" + parserDirectory,
                "-artifact_prefix=" + found + "/",
                "-timeout=" + HANG_SECONDS,
                "-report_slow_units=" + HANG_SECONDS,
                "-max_total_time=" + time.toSeconds(),
                Files.createDirectories(coverageDirectory(parser)).toString(),
                seeds.toString());
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        return saveFindings(parser, log);
    }

    private Path coverageDirectory(FuzzedParser parser) {
        return work.resolve(parser.name()).resolve("reached");
    }

    private void seed(FuzzedParser parser, Path directory) throws IOException {
        int number = 0;
        for (byte[] seed : seeds(parser)) {
            Files.write(directory.resolve("seed-" + number++), seed);
        }
        for (ByteString input : corpus.inputs(parser)) {
            Files.write(directory.resolve("corpus-" + number++), input.toByteArray());
        }
    }

    private static List<byte[]> seeds(FuzzedParser parser) {
        try {
            return parser.seeds().all();
        } catch (Exception e) {
            throw new IllegalStateException("no seeds for " + parser, e);
        }
    }

    /** The log reports each failure first, then the file with its input. */
    private List<String> saveFindings(FuzzedParser parser, Path log) throws IOException {
        List<String> failures = new ArrayList<>();
        String fault = "";
        boolean ended = false;
        for (String line : Files.readAllLines(log, StandardCharsets.ISO_8859_1)) {
            Matcher named = FAULT.matcher(line);
            Matcher written = WRITTEN.matcher(line);
            ended |= line.startsWith("Done ") || written.matches();
            if (named.matches()) {
                fault = named.group(1);
            } else if (written.matches()) {
                String reason = written.group(2).equals("crash") ? fault : written.group(2);
                if (corpus.add(parser, ByteString.copyFrom(Files.readAllBytes(Path.of(written.group(1)))), reason)) {
                    failures.add(reason);
                }
            }
        }
        if (!ended) {
            throw new IOException("Jazzer failed before fuzzing completed: see " + log);
        }
        return failures;
    }

    /** Adds non-failing inputs with new coverage to the corpus, smallest first. */
    void grow(FuzzedParser parser) throws IOException {
        List<ByteString> inputs = new ArrayList<>();
        try (Stream<Path> files = Files.list(coverageDirectory(parser))) {
            for (Path file : files.sorted().toList()) {
                inputs.add(ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        inputs.sort(Comparator.comparingInt(ByteString::size));
        long bytes = corpus.inputs(parser).stream().mapToInt(ByteString::size).sum();
        for (ByteString input : inputs) {
            bytes += input.size();
            if (bytes > COVERAGE_BYTES_MAX) {
                return;
            }
            corpus.add(parser, input, "reaches something");
        }
    }
}
