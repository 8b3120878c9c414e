package io.odradek.broker.app;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.config.OwnClient;
import io.odradek.broker.config.TlsPlan;
import io.odradek.broker.http.HttpPort;
import io.odradek.broker.tls.WebTls;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.HostPort;
import io.odradek.controller.image.config.OperationKeys;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code console.listener}: who may come in, and the web console behind it from its first visitor on. Thread-safe. */
final class ConsolePort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsolePort.class);
    private static final Pattern ADDRESS = Pattern.compile("(?i)(?:http(s)?://)?(.*?)/?", Pattern.DOTALL);

    private final HostedTools tools;
    private final OwnClient client;
    private final int nodeId;
    private final HttpPort port;
    private @Nullable HttpHandler console;

    private ConsolePort(HostedTools tools, OwnClient client, int nodeId, HostPort at, @Nullable SSLContext tls)
            throws IOException {
        this.tools = tools;
        this.client = client;
        this.nodeId = nodeId;
        this.port = HttpPort.open(
                at, tls, Thread.ofVirtual().name("odradek-console-", 0).factory(), this::serve);
    }

    /** Empty where none is wanted or can be had: a broker serves its clients without one, too. */
    static Optional<ConsolePort> open(
            BrokerConfig config, NodePlan plan, BrokerRole broker, HostedTools tools, Disk disk) {
        Matcher address = ADDRESS.matcher(config.get(OperationKeys.CONSOLE_LISTENER));
        if (!address.matches() || address.group().isEmpty()) {
            return Optional.empty();
        }
        try {
            HostPort named = HostPort.parse(address.group(2));
            // Looked up once: what is judged is what is bound.
            InetAddress host = InetAddress.getByName(named.host().isEmpty() ? "0.0.0.0" : named.host());
            OwnClient client = broker.ownClient(OperationKeys.CONSOLE_CLIENT, true);
            if (!host.isLoopbackAddress() && !client.needsPassword()) {
                throw new StartupException(
                        "it would be open to strangers. Name a loopback address, or have users sign in: by a listener that speaks SCRAM or PLAIN, and no sasl.jaas.config in console.client.config.");
            }
            SSLContext tls = address.group(1) == null ? null : WebTls.open(new TlsPlan(config, plan).console(), disk);
            if (tls == null && !host.isLoopbackAddress()) {
                LOG.warn(
                        "Passwords reach the console unencrypted: write console.listener=https://{}, unless a proxy before it encrypts.",
                        named);
            }
            var opened = new ConsolePort(
                    tools, client, plan.nodeId(), new HostPort(host.getHostAddress(), named.port()), tls);
            LOG.info(
                    "The console is at {}://{}/",
                    tls == null ? "http" : "https",
                    new HostPort(named.isEverywhere() ? "localhost" : named.host(), opened.port.port()));
            return Optional.of(opened);
        } catch (IOException | StartupException | ConfigException | IllegalArgumentException e) {
            LOG.warn("There is no console at console.listener={}: {}", address.group(), e.getMessage());
            return Optional.empty();
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        HttpHandler loaded;
        try {
            loaded = console();
        } catch (IOException e) {
            HttpPort.answer(exchange, 503, "The console cannot start: " + e.getMessage() + "\n");
            return;
        }
        loaded.handle(exchange);
    }

    private synchronized HttpHandler console() throws IOException {
        if (console == null) {
            console = tools.create(
                    "web.WebConsole",
                    HttpHandler.class,
                    client.settings(),
                    Map.of(
                            "node.id", String.valueOf(nodeId),
                            "sign.in", String.valueOf(client.needsPassword()),
                            "sasl.mechanisms", String.join(",", client.mechanisms())));
        }
        return console;
    }

    @Override
    public void close() {
        port.close();
        synchronized (this) {
            HostedTools.close(console);
        }
    }
}
