package io.odradek.it.console;

import io.odradek.common.http.ConsoleHost;
import io.odradek.common.http.LoginThrottle;
import io.odradek.http.console.WebConsole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A console in this process, whose clock and settings a test controls. */
record LocalConsole(WebConsole console, String url) implements AutoCloseable {
    static LocalConsole start(
            Map<String, String> client, String mechanism, Map<String, String> options, LongSupplier nowMs)
            throws IOException {
        var port = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        var throttle = new LoginThrottle(() -> TimeUnit.MILLISECONDS.toNanos(nowMs.getAsLong()));
        var host = new ConsoleHost(
                port, null, throttle, options, () -> new ConsoleHost.Listener(client, List.of(mechanism)));
        return new LocalConsole(
                new WebConsole(host, nowMs), "http://127.0.0.1:" + port.socket().getLocalPort() + "/");
    }

    @Override
    public void close() {
        console.close();
    }
}
