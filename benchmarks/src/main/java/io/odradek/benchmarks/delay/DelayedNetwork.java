package io.odradek.benchmarks.delay;

import io.odradek.benchmarks.load.NativeBuild;
import io.odradek.it.cluster.Site;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Puts each node into a network namespace of its own, and delays the IP packets between them ({@code delay-line.c}).
 * Unlike with a proxy, TCP's windows and socket buffers limit throughput as on a real link. Bandwidth is not limited.
 */
public final class DelayedNetwork implements Site.Plan, AutoCloseable {
    /** In the range reserved for benchmarking (RFC 2544). The third byte distinguishes concurrent runs. */
    private static final String SUBNET = "198.19." + ProcessHandle.current().pid() % 256;

    private final Process delayLine;
    private final List<String> namespaces;

    private DelayedNetwork(Process delayLine, List<String> namespaces) {
        this.delayLine = delayLine;
        this.namespaces = namespaces;
    }

    /** The node ids are 1 to {@code nodes}. */
    public static DelayedNetwork create(int nodes, Duration nodeRoundTrip, Duration clientRoundTrip)
            throws IOException {
        Process delayLine = new ProcessBuilder(
                        NativeBuild.compile("delay-line").toString(),
                        SUBNET,
                        Integer.toString(nodes),
                        oneWayMicros(nodeRoundTrip),
                        oneWayMicros(clientRoundTrip))
                .redirectError(Redirect.INHERIT)
                .start();
        List<String> namespaces = delayLine.inputReader().lines().limit(nodes).toList();
        if (namespaces.size() < nodes || !delayLine.isAlive()) {
            throw new IOException("Failed to create the delayed network, which needs Linux and root");
        }
        return new DelayedNetwork(delayLine, namespaces);
    }

    private static String oneWayMicros(Duration roundTrip) {
        return Long.toString(TimeUnit.MICROSECONDS.convert(roundTrip) / 2);
    }

    @Override
    public Site of(int node, Path home) {
        List<String> launcher = List.of("nsenter", "--net=" + namespaces.get(node - 1));
        return new Site(SUBNET + "." + node, launcher, Map.of(), home.resolve("data"));
    }

    @Override
    public void close() {
        delayLine.destroyForcibly().onExit().join();
    }
}
