package io.odradek.broker.app;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.config.OwnClient;
import io.odradek.broker.config.TlsPlan;
import io.odradek.broker.http.HttpPort;
import io.odradek.broker.tls.WebTls;
import io.odradek.controller.ControllerNode;
import io.odradek.controller.image.config.ConfigException;
import io.odradek.controller.image.config.HostPort;
import io.odradek.controller.image.config.OperationKeys;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code console.listener}: who may come in, and the web console behind it from its first visitor on. Thread-safe. */
final class ConsolePort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsolePort.class);
    private static final Pattern ADDRESS = Pattern.compile("(?i)(?:http(s)?://)?(.*?)/?", Pattern.DOTALL);

    private final ConsoleGate gate;
    private final HttpPort port;
    private final Thread renewal;

    private ConsolePort(ConsoleGate gate, HostPort at, @Nullable WebTls tls) throws IOException {
        this.gate = gate;
        this.port = HttpPort.open(
                at, tls, Thread.ofVirtual().name("odradek-console-", 0).factory(), this::serve);
        this.renewal = Encryption.keepUp(tls == null ? List.of() : List.of(tls.keys()));
    }

    /** Empty where none is wanted or can be had: a node does its work without one, too. */
    static Optional<ConsolePort> open(
            BrokerConfig config,
            NodePlan plan,
            @Nullable BrokerRole broker,
            @Nullable ControllerNode controller,
            HostedTools tools,
            Disk disk) {
        Matcher address = ADDRESS.matcher(config.get(OperationKeys.CONSOLE_LISTENER));
        if (!address.matches() || address.group().isEmpty()) {
            return Optional.empty();
        }
        try {
            HostPort named = HostPort.parse(address.group(2));
            // Looked up once: what is judged is what is bound.
            InetAddress host = InetAddress.getByName(named.host().isEmpty() ? "0.0.0.0" : named.host());
            ConsoleGate.Way way;
            if (broker == null) {
                way = new RegisteredBrokers(config, Objects.requireNonNull(controller));
            } else {
                OwnClient client = broker.ownClient(OperationKeys.CONSOLE_CLIENT, true);
                ConsoleGate.refuseStrangers(host.isLoopbackAddress(), client);
                way = () -> Optional.of(client);
            }
            WebTls tls = address.group(1) == null ? null : WebTls.open(new TlsPlan(config, plan).console(), disk);
            if (tls == null && !host.isLoopbackAddress()) {
                LOG.warn(
                        "Passwords reach the console unencrypted: write console.listener=https://{}, unless a proxy before it encrypts.",
                        named);
            }
            var opened = new ConsolePort(
                    new ConsoleGate(way, host.isLoopbackAddress(), loader(tools, plan.nodeId())),
                    new HostPort(host.getHostAddress(), named.port()),
                    tls);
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
        HttpHandler console;
        try {
            console = gate.console();
        } catch (IOException e) {
            HttpPort.answer(exchange, 503, "The console cannot start: " + e.getMessage() + "\n");
            return;
        }
        console.handle(exchange);
    }

    private static ConsoleGate.Loader loader(HostedTools tools, int nodeId) {
        return (client, settings) -> tools.create(
                "web.WebConsole",
                HttpHandler.class,
                settings,
                Map.of(
                        "node.id", String.valueOf(nodeId),
                        "sign.in", String.valueOf(client.needsPassword()),
                        "sasl.mechanisms", String.join(",", client.mechanisms())));
    }

    @Override
    public void close() {
        renewal.interrupt();
        port.close();
        gate.close();
    }
}
