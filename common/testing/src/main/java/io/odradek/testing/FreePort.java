package io.odradek.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Loopback ports for the servers of module tests. Each lane of the job queue has its own, below those of the cluster
 * tests and the kernel's ephemeral range, so nothing takes a port before its server starts or while that is down.
 */
public final class FreePort {
    private static final int LOWEST = 10_000;
    private static final String[] LANE =
            System.getenv().getOrDefault("ODRADEK_TEST_LANE", "0/1").split("/");
    private static final int LANES = Integer.parseInt(LANE[1]);
    private static final int PER_LANE = 5_000 / LANES;

    private static int next = ThreadLocalRandom.current().nextInt(PER_LANE);

    private FreePort() {}

    public static synchronized int next() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int port = LOWEST + Integer.parseInt(LANE[0]) % LANES * PER_LANE + next++ % PER_LANE;
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return port;
            } catch (IOException taken) {
                if (attempt == PER_LANE) {
                    throw taken;
                }
            }
        }
    }
}
