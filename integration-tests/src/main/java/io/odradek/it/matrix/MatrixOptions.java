package io.odradek.it.matrix;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The command-line options of the client matrix.
 *
 * @param only the names of the clients to run; all if empty
 * @param dist the distribution to test
 * @param atOnce how many clients share a round and its node kill
 * @param install whether to install missing clients
 * @param installOnly whether to stop after the installation
 * @param secure whether to use SCRAM over TLS, with only the clients that support it
 * @param rounds whether to run each client's own steps, including the node kill
 * @param cross whether every client reads the topics written by other clients
 * @param again whether a client that does not complete a step gets a second attempt
 * @param skipMissing whether the run may pass although some clients could not be installed
 */
record MatrixOptions(
        List<String> only,
        Path dist,
        int atOnce,
        boolean install,
        boolean installOnly,
        boolean again,
        boolean skipMissing,
        boolean secure,
        boolean rounds,
        boolean cross,
        boolean writeReadme,
        boolean list,
        boolean help) {
    static final String HELP = """
            integration-tests/client-matrix/run: tests every Kafka client against a cluster that loses a leader
              --only NAME       run only this client (repeatable)
              --list            list the client names
              --dist FOLDER     test another distribution than deploy/target/odradek
              --at-once N       number of clients that share a round and its node kill (default 8)
              --no-cross        skip reading the topics written by other clients
              --cross-only      only read the topics written by other clients
              --install-only    install the clients without running them
              --no-install      use the clients that are already installed
              --no-build        use the existing distribution without rebuilding it
              --again           retry a client once if it does not complete a step, and note that in the table;
                                a lost, duplicated or reordered record is always a failure
              --secure          use SCRAM, TLS and ACLs, with only the clients that support them
              --skip-missing    do not fail if a client cannot be installed
              --write-readme    write the table into docs/clients.md
            """;

    static MatrixOptions parse(String[] args) {
        var remaining = new ArrayDeque<>(List.of(args));
        var only = new ArrayList<String>();
        Path dist = Path.of("deploy/target/odradek");
        int atOnce = 8;
        boolean install = true;
        boolean installOnly = false;
        boolean again = false;
        boolean skipMissing = false;
        boolean secure = false;
        boolean rounds = true;
        boolean cross = true;
        boolean writeReadme = false;
        boolean list = false;
        boolean help = false;
        while (!remaining.isEmpty()) {
            String arg = remaining.remove();
            switch (arg) {
                case "--only" -> only.add(value(arg, remaining));
                case "--dist" -> dist = Path.of(value(arg, remaining));
                case "--at-once" -> atOnce = Integer.parseInt(value(arg, remaining));
                case "--install-only" -> installOnly = true;
                case "--no-install" -> install = false;
                case "--again" -> again = true;
                case "--skip-missing" -> skipMissing = true;
                case "--secure" -> secure = true;
                case "--no-cross" -> cross = false;
                case "--cross-only" -> rounds = false;
                case "--write-readme" -> writeReadme = true;
                case "--list" -> list = true;
                case "--help", "-h" -> help = true;
                default -> throw new IllegalArgumentException("unknown option " + arg);
            }
        }
        if (!rounds && !cross) {
            throw new IllegalArgumentException("--cross-only and --no-cross leave nothing to run");
        }
        if (installOnly && !install) {
            throw new IllegalArgumentException("--install-only and --no-install leave nothing to do");
        }
        if (writeReadme && !(only.isEmpty() && rounds && cross && !installOnly && !again && !secure)) {
            throw new IllegalArgumentException(
                    "--write-readme needs the complete table: omit --only, --again and similar options");
        }
        return new MatrixOptions(
                only,
                dist,
                atOnce,
                install,
                installOnly,
                again,
                skipMissing,
                secure,
                rounds,
                cross,
                writeReadme,
                list,
                help);
    }

    private static String value(String option, ArrayDeque<String> remaining) {
        String value = remaining.poll();
        if (value == null) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return value;
    }

    /** The clients named by {@code --only}. */
    List<MatrixClient> chosen(List<MatrixClient> roster) {
        for (String name : only) {
            if (roster.stream().noneMatch(c -> c.name().equals(name))) {
                throw new IllegalArgumentException("unknown client " + name + ": see --list");
            }
        }
        return roster.stream()
                .filter(c -> only.isEmpty() || only.contains(c.name()))
                .filter(c -> !secure || c.can(MatrixClient.Capability.SASL_SSL))
                .toList();
    }
}
