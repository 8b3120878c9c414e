package io.odradek.it.matrix;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.SecureListeners;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;

/** The entry point of {@code integration-tests/client-matrix/run}. Must be started in the repository root. */
public final class ClientMatrix {
    private static final Path HOME = Path.of("integration-tests/client-matrix").toAbsolutePath();

    private final MatrixOptions options;
    private final List<MatrixClient> clients;

    private ClientMatrix(MatrixOptions options) {
        this.options = options;
        this.clients = options.chosen(ClientCatalog.clients());
    }

    /**
     * Exits with 0 if every client passed everything that it supports, 1 if some failed, and 2 for an invalid option.
     */
    public static void main(String[] args) throws Exception {
        var options = new MatrixOptions();
        var command = new CommandLine(options);
        ClientMatrix matrix;
        try {
            command.parseArgs(args);
            options.validate();
            matrix = new ClientMatrix(options);
        } catch (IllegalArgumentException | CommandLine.ParameterException e) {
            System.err.println(e.getMessage() + "\n" + command.getUsageMessage());
            System.exit(2);
            return;
        }
        if (options.help) {
            System.out.println(command.getUsageMessage());
        } else if (options.list) {
            ClientCatalog.clients().forEach(c -> System.out.printf("%-22s %s %s%n", c.name(), c.title(), c.version()));
        } else {
            System.exit(matrix.run() ? 0 : 1);
        }
    }

    private boolean run() throws Exception {
        Path logs = HOME.resolve("target/logs");
        List<MatrixClient> ready = ready();
        boolean complete = ready.size() == clients.size();
        if (options.installOnly) {
            return complete || options.skipMissing;
        }
        var results = new ArrayList<ClientResult>();
        ready.forEach(client -> results.add(new ClientResult(client)));
        try (var cluster = ProcessCluster.start(spec(), new Distribution(options.dist))) {
            var launcher = new ClientLauncher(HOME.resolve("clients"), logs, cluster.bootstrap(), Map.of());
            if (options.secure) {
                secureListeners().createUser(cluster);
                launcher = new ClientLauncher(
                        launcher.clients(),
                        logs,
                        SecureListeners.bootstrap(cluster),
                        secureListeners().environment());
            }
            if (!options.crossOnly) {
                rounds(cluster, launcher, results);
                if (options.again) {
                    rounds(
                            cluster,
                            launcher,
                            results.stream().filter(ClientResult::startRetry).toList());
                }
            }
            if (!options.noCross) {
                MatrixReport.log("cross-reading");
                new CrossClientCheck(cluster, launcher).run(ready, results);
            }
        }
        String table = MatrixReport.table(results);
        System.out.println("\n" + table);
        MatrixReport.faults(results, logs);
        if (options.writeReadme && complete) {
            MatrixReport.write(Path.of("docs/use/clients.md"), table);
        } else if (options.writeReadme) {
            MatrixReport.log("docs/use/clients.md was not updated, because this table lacks the clients that could not"
                    + " be installed");
        }
        return results.stream().allMatch(ClientResult::allPassed) && (complete || options.skipMissing);
    }

    private static SecureListeners secureListeners() {
        return SecureListeners.with(HOME.resolve("target/keys"), new Distribution(Path.of("deploy/target/odradek")));
    }

    private ClusterSpec spec() {
        ClusterSpec spec = ClusterSpec.combined("matrix", 3);
        if (options.secure) {
            for (Map.Entry<String, String> setting :
                    secureListeners().settings().entrySet()) {
                spec = spec.with(setting.getKey(), setting.getValue());
            }
        }
        return spec;
    }

    private void rounds(ProcessCluster cluster, ClientLauncher launcher, List<ClientResult> results)
            throws InterruptedException, ExecutionException {
        for (int i = 0; i < results.size(); i += options.atOnce) {
            var some = results.subList(i, Math.min(results.size(), i + options.atOnce));
            MatrixReport.log("starting a round with "
                    + some.stream().map(r -> r.client().name()).toList());
            new MatrixRound(cluster, launcher).run(some);
        }
    }

    private List<MatrixClient> ready() {
        var installer = new ClientInstaller(HOME.resolve("clients"));
        Map<String, String> failures = !options.noInstall ? installer.install(clients) : Map.of();
        failures.forEach((directory, reason) -> MatrixReport.log("*** WITHOUT " + directory + ": " + reason + " ***"));
        return clients.stream()
                .filter(c -> !failures.containsKey(c.directory()))
                .toList();
    }
}
