package io.odradek.common.http;

import java.util.Locale;
import java.util.regex.Pattern;

/** Classifies {@code Host} headers. In DNS rebinding, the header has a public name that a web page's owner controls. */
public final class HostNames {
    private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");

    private static final Pattern FIXED =
            Pattern.compile("([a-z0-9.-]*\\.)?localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-f:.]+]");

    /** One label, a private suffix, or a last label that no top-level domain can be, such as Compose's shop_default. */
    private static final Pattern PRIVATE = Pattern.compile(
            "[\\w-]+|[\\w.-]+\\.(svc|default|cluster\\.local|internal|home\\.arpa|(?!xn--)[a-z0-9]*[0-9_-][\\w-]*)");

    private HostNames() {}

    /** Returns the name in lower case, without a port or a final dot. */
    public static String normalize(String host) {
        return PORT.matcher(host.strip().toLowerCase(Locale.ROOT)).replaceFirst("");
    }

    /** Whether the host is localhost or an IP address, for which no DNS server is asked. */
    public static boolean isFixed(String host) {
        return FIXED.matcher(normalize(host)).matches();
    }

    /** Whether nobody can register the name in public DNS, as with those of containers and Kubernetes Services. */
    public static boolean isPrivate(String host) {
        String name = normalize(host);
        return name.length() <= 253 && PRIVATE.matcher(name).matches();
    }
}
