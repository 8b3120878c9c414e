package io.odradek.wire.api;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address range of an ACL host such as {@code 10.0.0.0/8} or {@code 2001:db8::/32} (KIP-1276). Bits after the prefix are
 * ignored, and a range contains addresses of its own family only. Immutable.
 *
 * <p>The range classes of Commons Net and Netty would look up a host name in DNS, and block an event loop.
 */
public final class CidrBlock {
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern IPV4_BLOCK = Pattern.compile("([^:/]+)/(\\d{1,2})");
    private static final Pattern IPV6_BLOCK = Pattern.compile("([^/]*:[^/]*)/(\\d{1,3})");
    private static final Pattern ZONE = Pattern.compile("%[^\\]]+");

    private final byte[] network;
    private final int prefixBits;

    private CidrBlock(byte[] network, int prefixBits) {
        this.network = network;
        this.prefixBits = prefixBits;
    }

    /** Whether an ACL host is meant as a range; it may still be malformed. */
    public static boolean isRange(String host) {
        return host.indexOf('/') >= 0;
    }

    /**
     * @throws IllegalArgumentException with a message that states the problem
     */
    public static CidrBlock parse(String text) {
        boolean ipv6 = text.indexOf(':') >= 0;
        Matcher parts = (ipv6 ? IPV6_BLOCK : IPV4_BLOCK).matcher(text);
        if (!parts.matches() || (!ipv6 && !IPV4.matcher(parts.group(1)).matches())) {
            throw new IllegalArgumentException("Expected ADDRESS/PREFIX, such as 10.0.0.0/8 or 2001:db8::/32.");
        }
        InetAddress address = address(parts.group(1));
        if (ipv6 && !(address instanceof Inet6Address)) {
            throw new IllegalArgumentException("Write an IPv4-mapped range as IPv4, such as 10.0.0.0/8.");
        }
        byte[] network = address.getAddress();
        int prefixBits = Integer.parseInt(parts.group(2));
        if (prefixBits > network.length * Byte.SIZE) {
            throw new IllegalArgumentException(
                    "The prefix length must be from 0 to " + network.length * Byte.SIZE + ".");
        }
        return new CidrBlock(network, prefixBits);
    }

    /** @param host an IP address as a literal; anything else is in no range */
    public boolean contains(String host) {
        byte[] address;
        try {
            address = address(host).getAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
        int wholeBytes = prefixBits / Byte.SIZE;
        int otherBits = prefixBits % Byte.SIZE;
        return address.length == network.length
                && Arrays.equals(address, 0, wholeBytes, network, 0, wholeBytes)
                && (otherBits == 0
                        || ((address[wholeBytes] ^ network[wholeBytes]) & 0xff) >> (Byte.SIZE - otherBits) == 0);
    }

    /** Drops the zone of an IPv6 address, which the JDK would look up among the network interfaces. */
    private static InetAddress address(String literal) {
        try {
            return InetAddress.ofLiteral(
                    literal.indexOf('%') < 0 ? literal : ZONE.matcher(literal).replaceFirst(""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The part before the slash is not an IP address.", e);
        }
    }
}
