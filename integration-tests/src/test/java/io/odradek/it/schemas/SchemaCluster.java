package io.odradek.it.schemas;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;

/** A cluster whose brokers all serve the schema registry and the REST proxy. */
public record SchemaCluster(ProcessCluster cluster) implements AutoCloseable {
    /** Starts an unsecured cluster, and waits until every registry has loaded {@code _schemas}. */
    public static SchemaCluster start(ClusterSpec spec) {
        var started = new SchemaCluster(ProcessCluster.start(withListeners(spec)));
        try {
            started.cluster.brokers().forEach(node -> started.awaitRegistry(node.id()));
            return started;
        } catch (RuntimeException | Error e) {
            started.cluster.printLogTails();
            started.cluster.end();
            throw e;
        }
    }

    /**
     * Adds the two listeners, unless the spec has them. Their ports are written {@code {port+5}} and {@code {port+6}}, and
     * lie in the block of ten that the node's Kafka port reserves.
     */
    public static ClusterSpec withListeners(ClusterSpec spec) {
        String registry = "schema.registry.listener";
        String proxy = "rest.proxy.listener";
        return spec.with(registry, spec.config().getOrDefault(registry, "127.0.0.1:{port+5}"))
                .with(proxy, spec.config().getOrDefault(proxy, "127.0.0.1:{port+6}"));
    }

    public RestClient registry(int nodeId) {
        return new RestClient(url(cluster.node(nodeId), "schema.registry.listener"));
    }

    public RestClient proxy(int nodeId) {
        return new RestClient(url(cluster.node(nodeId), "rest.proxy.listener"));
    }

    /** Waits until an anonymous client can list the subjects on that node. */
    public void awaitRegistry(int nodeId) {
        Await.until(
                "the registry of node " + nodeId + " has loaded",
                ProcessCluster.START_DEADLINE,
                () -> registry(nodeId).get("/subjects").status() == 200);
    }

    private static String url(NodeProcess node, String key) {
        String address = node.config().properties().getOrDefault(key, "");
        return address.contains("://") ? address : "http://" + address;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
