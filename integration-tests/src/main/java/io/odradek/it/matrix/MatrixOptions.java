package io.odradek.it.matrix;

import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command-line options of the client matrix. */
@Command(
        name = "integration-tests/client-matrix/run",
        description = "Tests every Kafka client against a cluster that loses a leader.",
        footer = "--no-build uses the existing distribution without rebuilding it.",
        sortOptions = false)
final class MatrixOptions {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    @Option(names = "--only", paramLabel = "NAME", description = "Run only this client; repeatable.")
    List<String> only = List.of();

    @Option(names = "--list", description = "List the client names.")
    boolean list;

    @Option(names = "--dist", paramLabel = "FOLDER", description = "Another distribution to test.")
    Path dist = Path.of("deploy/target/odradek");

    @Option(
            names = "--at-once",
            paramLabel = "N",
            description = "Clients that share a round and its node kill; default ${DEFAULT-VALUE}.")
    int atOnce = 8;

    @Option(names = "--no-cross", description = "Skip reading the topics written by other clients.")
    boolean noCross;

    @Option(names = "--cross-only", description = "Only read the topics written by other clients.")
    boolean crossOnly;

    @Option(names = "--install-only", description = "Install the clients without running them.")
    boolean installOnly;

    @Option(names = "--no-install", description = "Use the clients that are already installed.")
    boolean noInstall;

    @Option(
            names = "--again",
            description = "Retry a client once if it does not complete a step, and note that in the table."
                    + " A lost, duplicated or reordered record is always a failure.")
    boolean again;

    @Option(names = "--secure", description = "Use SCRAM, TLS and ACLs, with only the clients that support them.")
    boolean secure;

    @Option(names = "--skip-missing", description = "Do not fail if a client cannot be installed.")
    boolean skipMissing;

    @Option(names = "--write-readme", description = "Write the table into docs/use/clients.md.")
    boolean writeReadme;

    void validate() {
        if (crossOnly && noCross) {
            throw new IllegalArgumentException("--cross-only and --no-cross leave nothing to run");
        }
        if (installOnly && noInstall) {
            throw new IllegalArgumentException("--install-only and --no-install leave nothing to do");
        }
        if (writeReadme && (!only.isEmpty() || crossOnly || noCross || installOnly || again || secure)) {
            throw new IllegalArgumentException(
                    "--write-readme needs the complete table: omit --only, --again and similar options");
        }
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
