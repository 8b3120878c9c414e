package io.odradek.wire.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The expected results are those of Apache Kafka 4.4.0. */
final class CidrBlockTest {
    private static final List<String> HOSTS = List.of(
            "127.0.0.0",
            "127.0.0.1",
            "127.255.255.255",
            "10.0.0.1",
            "0:0:0:0:0:0:0:1",
            "2001:db8:0:0:0:0:0:1",
            "fe80:0:0:0:0:0:0:1%eth9",
            "");

    /** One digit for each of {@link #HOSTS}. */
    private static String matches(String range) {
        CidrBlock block = CidrBlock.parse(range);
        return HOSTS.stream().map(host -> block.contains(host) ? "1" : "0").collect(Collectors.joining());
    }

    @Test
    void anIpv4RangeContainsIpv4AddressesWithItsPrefix() {
        assertEquals("11100000", matches("127.0.0.0/8"));
        assertEquals("11100000", matches("127.0.0.1/08"));
        assertEquals("11000000", matches("127.0.0.0/31"));
        assertEquals("00100000", matches("127.128.0.0/9"));
        assertEquals("01000000", matches("127.000.0.01/32"));
        assertEquals("00010000", matches("010.0.0.0/8"));
        assertEquals("11110000", matches("0.0.0.0/0"));
    }

    @Test
    void anIpv6RangeContainsIpv6AddressesWithItsPrefix() {
        assertEquals("00001000", matches("::1/128"));
        assertEquals("00001000", matches("[::1]/128"));
        assertEquals("00001110", matches("::/0"));
        assertEquals("00000100", matches("2001:DB8::/032"));
        assertEquals("00000010", matches("fe80::/10"));
        assertEquals("00000010", matches("fe80::1%1/64"));
    }

    @Test
    void malformedRangesAreRefused() {
        for (String range : List.of(
                "127.0.0.0/33",
                "127.0.0.0/008",
                "127.0.0.0/+8",
                "127.0.0.0/-1",
                "127.0.0.0/",
                " 127.0.0.0/8",
                "127.0.0.0/8 ",
                "127.1/8",
                "256.0.0.0/8",
                "/8",
                "127.0.0.0/8/8",
                "127.0.0.0/255.0.0.0",
                "2001:db8::/129",
                "::ffff:127.0.0.0/104",
                "localhost/8")) {
            assertThrows(IllegalArgumentException.class, () -> CidrBlock.parse(range), range);
        }
    }
}
