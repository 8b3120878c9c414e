package io.odradek.it.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Allocates free loopback ports below the kernel's ephemeral range, so that no outgoing connection can take the port of
 * a killed node while it is down.
 */
public final class Ports {
    private static final int LOWEST = 15_000;
    private static final int HIGHEST = 32_000;

    /** The number of ten-port blocks that each parallel test JVM owns. */
    private static final int BLOCKS = (HIGHEST - LOWEST) / 10 / Fork.COUNT;

    /**
     * The blocks of the brokers in the releases' stored data. An early release announces those ports until its brokers have registered again,
     * which would lead its clients into another test's cluster.
     */
    private static final Set<Integer> RECORDED_BLOCKS = Set.of(
            2445, 2485, 2705, 1956, 1957, 1959, 1961, 1978, 1979, 1981, 1983, 2186, 2187, 2189, 2191, 2388, 2389, 2391,
            2393, 2395);

    private static int nextBlock = ThreadLocalRandom.current().nextInt(BLOCKS);

    private Ports() {}

    public static int free() {
        return freeTen() * 10;
    }

    /** Ten free ports, given without their last digit. Blocks are used in rotation, so a stopped node keeps its ports. */
    public static synchronized int freeTen() {
        for (int attempt = 0; attempt < BLOCKS; attempt++) {
            int block = LOWEST / 10 + Fork.INDEX * BLOCKS + nextBlock++ % BLOCKS;
            if (!RECORDED_BLOCKS.contains(block)
                    && IntStream.range(0, 10).allMatch(digit -> isFree(block * 10 + digit))) {
                return block;
            }
        }
        throw new IllegalStateException("no free port between " + LOWEST + " and " + HIGHEST + " on 127.0.0.1");
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
