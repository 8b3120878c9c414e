package io.odradek.config;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigKey.Trait;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/** The config keys of listeners, connections, and network and I/O threads. */
public final class NetKeys {
    private NetKeys() {}

    /** More threads would exhaust the process rather than speed it up. */
    static final int THREADS_MAX = 1_000;

    public static final ConfigKey<List<Listener>> LISTENERS = key(
            "listeners",
            ConfigType.LIST,
            "PLAINTEXT://:9092",
            ValueRule.list("a list of NAME://host:port", Listener::parse),
            "The listeners to bind, as NAME://host:port; an empty host binds all interfaces.");
    public static final ConfigKey<List<Listener>> ADVERTISED = key(
            "advertised.listeners",
            ConfigType.LIST,
            null,
            ValueRule.list("a list of NAME://host:port", Listener::parse),
            "The addresses that clients and other nodes use to reach this node, as"
                    + " NAME://host:port, if they differ from listeners.");
    public static final ConfigKey<String> PROTOCOL_MAP = ofString(
            "listener.security.protocol.map",
            "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
            "The security protocol of each listener name.");
    public static final ConfigKey<String> INTER_BROKER_LISTENER =
            ofString("inter.broker.listener.name", null, "The name of the listener for inter-broker traffic.");
    public static final ConfigKey<String> INTER_BROKER_PROTOCOL = key(
            "security.inter.broker.protocol",
            ConfigType.STRING,
            "PLAINTEXT",
            ValueRule.oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"),
            "The security protocol of the inter-broker listener, if inter.broker.listener.name is" + " not set.");
    public static final ConfigKey<Integer> SHARDS = ofInt(
                    "num.network.threads",
                    Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                    1,
                    THREADS_MAX,
                    "The number of event loops, which serve connections and own partitions; by default"
                            + " one per two processors.")
            .with(Trait.MACHINE_DEPENDENT_DEFAULT);
    public static final ConfigKey<Integer> IO_THREADS = ofInt(
                    "num.io.threads",
                    8,
                    1,
                    THREADS_MAX,
                    "The number of threads for disk I/O that would block an event loop. Each of several log directories has that many more.")
            .dynamic();
    public static final ConfigKey<Integer> SEND_BUFFER = ofInt(
            "socket.send.buffer.bytes",
            -1,
            -1,
            "The socket send buffer (SO_SNDBUF); -1: auto-tuned by the OS. Apache Kafka's default,"
                    + " 102400, needs many system calls per fetch response.");
    public static final ConfigKey<Integer> RECEIVE_BUFFER = ofInt(
            "socket.receive.buffer.bytes", 102_400, -1, "The socket receive buffer (SO_RCVBUF); -1: the OS default.");
    public static final ConfigKey<Integer> BACKLOG = ofInt(
            "socket.listen.backlog.size",
            4096,
            1,
            "The length of the accept queue, capped by the OS. A client that finds it full retries after"
                    + " 1 s, so with Apache Kafka's default, 50, a burst of connections delays other clients.");
    public static final ConfigKey<Integer> REQUEST_BYTES = ofInt(
            "socket.request.max.bytes",
            100 << 20,
            1,
            "The maximum request size; a larger request closes its connection.");
    public static final ConfigKey<Long> QUEUED_BYTES = ofLong(
                    "queued.max.request.bytes",
                    -1,
                    -1,
                    "The memory for in-flight requests on all connections, above which the broker stops"
                            + " reading (backpressure); -1: 25 % of the maximum heap.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> CONNECTIONS = ofInt(
                    "max.connections",
                    Integer.MAX_VALUE,
                    0,
                    "The maximum number of client connections; brokers and administrators are admitted"
                            + " above it. With the prefix listener.name.NAME. it limits one listener, without"
                            + " exceptions.")
            .dynamic();
    public static final ConfigKey<Integer> CONNECTIONS_PER_IP = ofInt(
                    "max.connections.per.ip",
                    Integer.MAX_VALUE,
                    0,
                    "The maximum number of connections from one IP address, including those of brokers"
                            + " and administrators.")
            .dynamic();
    public static final ConfigKey<List<AddressLimit>> CONNECTIONS_OF_ADDRESSES = key(
                    "max.connections.per.ip.overrides",
                    ConfigType.STRING,
                    "",
                    ValueRule.list("a list of host:number", AddressLimit::parse),
                    "Overrides of max.connections.per.ip for addresses or host names, as host:number.")
            .dynamic();
    public static final ConfigKey<Integer> CONNECTION_RATE = ofInt(
                    "max.connection.creation.rate",
                    Integer.MAX_VALUE,
                    1,
                    "The maximum number of new connections per second; further ones wait in the accept"
                            + " queue. The inter-broker listener is exempt unless it is the only one. With the"
                            + " prefix listener.name.NAME. it limits one listener.")
            .roundedUp(0, 1)
            .dynamic();
    public static final ConfigKey<Long> IDLE_MS = ofLong(
                    "connections.max.idle.ms",
                    600_000,
                    -1,
                    "How long a connection may be idle before it is closed; -1: unlimited.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> REQUEST_TIMEOUT_MS = ofInt(
            "request.timeout.ms",
            30_000,
            1,
            "The timeout for a request that a broker forwards to the active controller.");
    public static final ConfigKey<Long> CONNECT_TIMEOUT_MS = ofLong(
            "socket.connection.setup.timeout.ms",
            2000,
            1,
            "The timeout for establishing a TCP connection to another broker.");
    public static final ConfigKey<String> METRICS_LISTENER = ConfigKey.key(
            "metrics.listener",
            ConfigType.STRING,
            "",
            ValueRule.emptyOr("host:port", HostPort::parse),
            "Odradek's own: the host:port of the HTTP endpoints /metrics and /health; empty" + " disables them.");
    public static final ConfigKey<String> METRICS_TOKEN = ofString(
            "metrics.token.location",
            "",
            "Odradek's own: a file with the bearer token that scrapers on other hosts must send. Without it, a node with"
                    + " TLS, SASL or an authorizer serves /metrics only to its own host.");

    static final List<ConfigKey<?>> ALL = List.of(
            LISTENERS,
            ADVERTISED,
            PROTOCOL_MAP,
            INTER_BROKER_LISTENER,
            INTER_BROKER_PROTOCOL,
            SHARDS,
            IO_THREADS,
            SEND_BUFFER,
            RECEIVE_BUFFER,
            BACKLOG,
            REQUEST_BYTES,
            QUEUED_BYTES,
            CONNECTIONS,
            CONNECTIONS_PER_IP,
            CONNECTIONS_OF_ADDRESSES,
            CONNECTION_RATE,
            IDLE_MS,
            REQUEST_TIMEOUT_MS,
            CONNECT_TIMEOUT_MS,
            METRICS_LISTENER,
            METRICS_TOKEN);
}
