package io.odradek.it.chaos;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.cluster.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The command-line options of the chaos command. */
final class ChaosOptions {
    @Option(names = "--minutes", paramLabel = "N", description = "How long to inject faults; default ${DEFAULT-VALUE}.")
    double minutes = 3;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed that determines the faults and their order; random by default.")
    long seed = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);

    @Option(
            names = "--fault",
            paramLabel = "KIND",
            description = "Only these faults: ${COMPLETION-CANDIDATES}; repeatable.")
    List<FaultKind> faults = List.of();

    @Option(
            names = "--dist",
            paramLabel = "FOLDER",
            description = "Another distribution to test, such as benchmarks/apache-kafka.")
    Path dist = Path.of("deploy/target/odradek");

    @Option(
            names = "--docker",
            description = "Run the nodes as containers of the project's image, started by Docker Compose.")
    boolean docker;

    @Option(names = "--image", paramLabel = "NAME", description = "The image for --docker; default ${DEFAULT-VALUE}.")
    String image = "odradek:test";

    @Option(
            names = "--racks",
            description = "Six brokers and three dedicated controllers in three racks, with min.insync.racks=2."
                    + " Adds the faults of whole racks.")
    boolean racks;

    @Option(
            names = "--keep-unsynced",
            description = "A killed node keeps data that it had not fsynced; by default that data is lost, as"
                    + " in a power failure.")
    boolean keepUnsynced;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "An additional line for every node's server.properties; repeatable.")
    Map<String, String> config = new TreeMap<>();

    @Option(
            names = "--outages",
            description = "Instead of random faults, measure how long a producer stalls when a node is killed,"
                    + " frozen or stopped.")
    boolean outages;

    @Option(
            names = "--liveness",
            description = "Hold each single-node fault for 25 s and require the other nodes to accept writes"
                    + " during the last 10 s.")
    boolean liveness;

    @Option(
            names = "--times",
            paramLabel = "N",
            description = "How often --outages repeats each kind of node loss; default ${DEFAULT-VALUE}.")
    int times = 10;

    @Option(
            names = "--loss",
            paramLabel = "KIND",
            description = "Only these kinds of node loss for --outages: ${COMPLETION-CANDIDATES}; repeatable.")
    List<OutageBenchmark.Loss> losses = List.of(OutageBenchmark.Loss.values());

    /** The faults to draw from. */
    List<FaultKind> kinds() {
        return faults.isEmpty() ? allOfMode() : faults;
    }

    private List<FaultKind> allOfMode() {
        return Stream.of(FaultKind.values())
                .filter(kind -> !liveness || kind.impairsMinority())
                .toList();
    }

    /** Returns an error message, or an empty string if the options are valid. */
    String validationError() {
        if (docker && outages) {
            return "--docker and --outages are mutually exclusive: outages are measured on processes.";
        }
        if (!docker && !Files.isExecutable(new Distribution(dist).script("kafka-server-start.sh"))) {
            return dist
                    + " is not a distribution: it has no bin/kafka-server-start.sh. Build it with"
                    + " 'mvn -DskipTests package', or select another with --dist.";
        }
        if (racks && (docker || outages)) {
            return "--racks cannot be combined with --docker or --outages.";
        }
        if (liveness && outages) {
            return "--liveness and --outages are mutually exclusive.";
        }
        if (liveness && !faults.stream().allMatch(FaultKind::impairsMinority)) {
            return "--liveness accepts only faults that impair one node or rack: " + allOfMode() + ".";
        }
        if (times < 1) {
            return "--times must be 1 or more, not " + times + ".";
        }
        if (!(minutes > 0 && minutes <= 24 * 60)) {
            return "--minutes must be more than 0 and at most 1440 (a day), not " + minutes + ".";
        }
        return "";
    }
}
