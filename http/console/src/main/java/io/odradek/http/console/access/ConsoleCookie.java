package io.odradek.http.console.access;

import io.odradek.http.server.Exchange;
import java.util.stream.Stream;

/**
 * A cookie that only the console's own API requests carry. It has no {@code Path}, so it applies to {@code api/} under
 * whatever prefix a proxy adds.
 *
 * @param alwaysSecure whether browsers are known to use HTTPS
 */
record ConsoleCookie(String name, boolean alwaysSecure) {
    /** Browsers share cookies between the ports of a host, so the name includes the node id. */
    static ConsoleCookie ofSession(String node, boolean alwaysSecure) {
        return new ConsoleCookie("odradek-console-" + node, alwaysSecure);
    }

    /** Empty if the request has no such cookie. */
    String read(Exchange exchange) {
        return Stream.of(exchange.header("Cookie").orElse("").split(";", 200))
                .map(String::strip)
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    void set(Exchange exchange, String value) {
        // The Origin header reveals a proxy that terminates TLS.
        boolean secure = alwaysSecure
                || exchange.origin().startsWith("https:")
                || exchange.header("Origin").orElse("").startsWith("https:");
        exchange.setCookie(name + "=" + value + "; HttpOnly; SameSite=Strict" + (secure ? "; Secure" : ""));
    }

    void clear(Exchange exchange) {
        set(exchange, "; Max-Age=0");
    }
}
