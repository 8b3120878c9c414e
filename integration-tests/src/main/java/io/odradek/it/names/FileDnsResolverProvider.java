package io.odradek.it.names;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces a node's DNS resolver. During each lookup it rereads the file named by {@code -Dit.names}. Each line has the
 * lookup delay in milliseconds, a host name ({@code *} for all unlisted names), and its addresses; a name without
 * addresses does not exist.
 */
public final class FileDnsResolverProvider extends InetAddressResolverProvider {
    /** Printed, with the host name, when a lookup starts. */
    public static final String LOOKUP_LINE = "Test resolver: looking up ";

    private static final long POLL_MS = 50;

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new InetAddressResolver() {
            @Override
            public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
                System.out.println(LOOKUP_LINE + host);
                String[] line = line(host);
                for (long waitedMs = 0; waitedMs < Long.parseLong(line[0]); waitedMs += POLL_MS) {
                    pause(POLL_MS);
                    line = line(host);
                }
                if (line.length < 3) {
                    throw new UnknownHostException(host + ": listed without an address");
                }
                return Stream.of(line).skip(2).map(InetAddress::ofLiteral);
            }

            @Override
            public String lookupByAddress(byte[] address) throws UnknownHostException {
                throw new UnknownHostException("reverse lookups are not supported");
            }
        };
    }

    private static String[] line(String host) throws UnknownHostException {
        List<String[]> lines;
        try {
            lines = Files.readAllLines(Path.of(System.getProperty("it.names"))).stream()
                    .map(line -> line.strip().split(" +"))
                    .toList();
        } catch (IOException e) {
            throw new UnknownHostException("failed to read the host name file: " + e);
        }
        return Stream.of(host, "*")
                .flatMap(name -> lines.stream().filter(l -> l.length > 1 && l[1].equals(name)))
                .findFirst()
                .orElseThrow(() -> new UnknownHostException(host + ": not listed"));
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String name() {
        return "file-based test resolver";
    }
}
