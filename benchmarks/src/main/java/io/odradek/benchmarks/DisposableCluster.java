package io.odradek.benchmarks;

import io.odradek.benchmarks.load.LongRunningClients;
import io.odradek.it.cluster.ProcessCluster;
import java.util.function.Consumer;

/**
 * A cluster whose data is deleted when it is closed, to free the disk for the next one. The nodes' logs stay.
 *
 * @param notes receives what the harness finds in those logs, such as a blocked event loop
 */
record DisposableCluster(ProcessCluster cluster, Consumer<String> notes) implements AutoCloseable {
    @Override
    public void close() {
        LongRunningClients.close(cluster);
        try {
            cluster.close();
        } catch (AssertionError e) {
            e.printStackTrace();
            notes.accept(String.valueOf(e.getMessage()).replaceFirst("\n", " "));
        }
        cluster.nodes().parallelStream().forEach(ProcessCluster::wipe);
    }
}
