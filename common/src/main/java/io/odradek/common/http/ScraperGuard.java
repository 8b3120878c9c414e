package io.odradek.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may read a metrics listener, whose responses name topics and groups. If the process is secured or has a
 * token, only its own host and the token's bearers may. Immutable.
 */
public final class ScraperGuard {
    public static final String TOKEN_KEY = "metrics.token.location";
    public static final String REFUSAL = "Metrics name topics and groups, so a scraper on another host must send the"
            + " token in the file " + TOKEN_KEY + " as 'Authorization: Bearer TOKEN'. On this host, ask localhost or"
            + " an IP address.\n";

    private static final String SCHEME = "Bearer ";
    private static final int MAX_TOKEN_BYTES = 4_096;

    /** Not all of 127.0.0.0/8: a service mesh forwards other hosts' requests from 127.0.0.6. */
    private static final Set<InetAddress> LOOPBACK =
            Set.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1"));

    private final boolean secured;
    private final @Nullable Path tokenFile;

    /**
     * @param tokenLocation empty for none. The file is read for each request, so the token can be replaced.
     * @throws IllegalArgumentException if that file has no token
     */
    public ScraperGuard(boolean secured, String tokenLocation) {
        this.secured = secured;
        tokenFile = tokenLocation.isEmpty() ? null : Path.of(tokenLocation);
        if (tokenFile != null && readToken(tokenFile).isEmpty()) {
            throw new IllegalArgumentException(
                    TOKEN_KEY + " names " + tokenFile + ", which is empty or cannot be read.");
        }
    }

    /** Returns the token in a file, or an empty string if it cannot be read. Blocks. */
    public static String readToken(Path file) {
        try {
            return WholeFile.read(new NioDisk(), file, MAX_TOKEN_BYTES)
                    .map(bytes -> UTF_8.decode(bytes).toString().strip())
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    /** Takes the two ends of the connection and two headers of the request. Blocks. */
    public boolean admits(
            InetAddress remote, InetAddress local, @Nullable String host, @Nullable String authorization) {
        if (!secured && tokenFile == null) {
            return true;
        }
        boolean ownHost = remote.equals(local) || LOOPBACK.contains(remote);
        return (ownHost && (host == null || HostNames.isFixed(host))) || hasToken(authorization);
    }

    private boolean hasToken(@Nullable String authorization) {
        if (tokenFile == null
                || authorization == null
                || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return false;
        }
        String token = readToken(tokenFile);
        String sent = authorization.substring(SCHEME.length()).strip();
        return !token.isEmpty() && MessageDigest.isEqual(sent.getBytes(UTF_8), token.getBytes(UTF_8));
    }
}
