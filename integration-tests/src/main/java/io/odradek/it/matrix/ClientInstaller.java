package io.odradek.it.matrix;

import io.odradek.it.cluster.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/**
 * Installs what the clients need on this machine: Debian packages, and then each client directory's {@code install}
 * script.
 */
final class ClientInstaller {
    private static final Duration DEADLINE = Duration.ofMinutes(20);

    /** Two clients compile librdkafka, which would take twice as long in sequence. */
    private static final int PARALLEL_INSTALLS = 2;

    private final Path directory;

    /**
     * @param directory contains a directory for each client
     */
    ClientInstaller(Path directory) {
        this.directory = directory;
    }

    /** Returns the reason for each installation that failed, by client directory. */
    Map<String, String> install(List<MatrixClient> clients) {
        var wanted = new TreeSet<String>();
        clients.forEach(c -> wanted.addAll(c.debian()));
        List<String> missing = missing(List.copyOf(wanted));
        if (!missing.isEmpty()) {
            MatrixReport.log("installing " + String.join(" ", missing));
            apt("update", "-qq");
            var install = new ArrayList<>(List.of("install", "-y", "-qq", "--no-install-recommends"));
            install.addAll(missing);
            apt(install.toArray(String[]::new));
        }
        return prepare(clients);
    }

    /** Runs each client's install script, which is quick if there is nothing to do. */
    private Map<String, String> prepare(List<MatrixClient> clients) {
        Map<String, String> failures = new ConcurrentHashMap<>();
        try (var threads = Executors.newFixedThreadPool(PARALLEL_INSTALLS)) {
            byDirectory(clients).forEach((name, all) -> threads.execute(() -> prepare(name, all, failures)));
        }
        return failures;
    }

    private void prepare(String name, MatrixClient client, Map<String, String> failures) {
        List<String> missingPackages = missing(client.debian());
        if (!missingPackages.isEmpty()) {
            failures.put(name, "not installed: " + String.join(" ", missingPackages));
            return;
        }
        Path script = directory.resolve(name).resolve("install");
        if (Files.exists(script)) {
            try {
                MatrixReport.log("preparing " + name);
                Command.of(script.toString())
                        .environment(Map.of("MATRIX_JAVA", Command.currentJava()))
                        .within(DEADLINE)
                        .run()
                        .ok();
            } catch (AssertionError | RuntimeException e) {
                failures.put(name, String.valueOf(e.getMessage()));
            }
        }
    }

    private static Map<String, MatrixClient> byDirectory(List<MatrixClient> clients) {
        var folders = new LinkedHashMap<String, MatrixClient>();
        clients.forEach(c -> folders.put(c.directory(), c));
        return folders;
    }

    /** The packages that dpkg does not list as installed. */
    private static List<String> missing(List<String> packages) {
        return packages.stream()
                .filter(name -> !Command.of("dpkg-query", "-W", "-f=${db:Status-Status}", name)
                        .run()
                        .out()
                        .equals("installed"))
                .toList();
    }

    private static void apt(String... args) {
        var line = new ArrayList<>(List.of("DEBIAN_FRONTEND=noninteractive", "apt-get"));
        line.addAll(List.of(args));
        boolean root = Command.of("id", "-u").run().out().strip().equals("0");
        Command command =
                root ? Command.of("env", line.toArray(String[]::new)) : Command.of("sudo", line.toArray(String[]::new));
        var result = command.within(DEADLINE).run();
        if (result.status() != 0) {
            MatrixReport.log("*** " + result + " ***");
        }
    }
}
