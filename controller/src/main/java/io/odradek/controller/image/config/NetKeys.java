package io.odradek.controller.image.config;

import static io.odradek.controller.image.config.ConfigKey.key;
import static io.odradek.controller.image.config.ConfigKey.ofInt;
import static io.odradek.controller.image.config.ConfigKey.ofLong;
import static io.odradek.controller.image.config.ConfigKey.ofString;

import io.odradek.controller.image.config.ConfigKey.Trait;
import java.util.List;

/** Ports, connections and the threads behind them. */
public final class NetKeys {
    private NetKeys() {}

    /** More would end the process, not speed it up. */
    static final int THREADS_MAX = 1_000;

    public static final ConfigKey<List<Listener>> LISTENERS = key(
                    "listeners",
                    ConfigType.LIST,
                    "PLAINTEXT://:9092",
                    ValueRule.list("a list of NAME://host:port", Listener::parse),
                    "Where this node listens, as NAME://host:port; an empty host is every address.")
            .critical();
    public static final ConfigKey<List<Listener>> ADVERTISED = key(
                    "advertised.listeners",
                    ConfigType.LIST,
                    null,
                    ValueRule.list("a list of NAME://host:port", Listener::parse),
                    "Where clients and other nodes reach this node's listeners, as"
                            + " NAME://host:port, where that is not what listeners says.")
            .critical();
    public static final ConfigKey<String> PROTOCOL_MAP = ofString(
                    "listener.security.protocol.map",
                    "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
                    "The security protocol of each listener name.")
            .critical();
    public static final ConfigKey<String> INTER_BROKER_LISTENER = ofString(
                    "inter.broker.listener.name", null, "The name of the listener at which brokers reach each other.")
            .critical();
    public static final ConfigKey<String> INTER_BROKER_PROTOCOL = key(
                    "security.inter.broker.protocol",
                    ConfigType.STRING,
                    "PLAINTEXT",
                    ValueRule.oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"),
                    "The security protocol of the listener at which brokers reach each other,"
                            + " where inter.broker.listener.name is not set.")
            .critical();
    public static final ConfigKey<Integer> SHARDS = ofInt(
                    "num.network.threads",
                    Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                    1,
                    THREADS_MAX,
                    "Event loops that serve connections and own partitions; by default one for"
                            + " every two processors.")
            .with(Trait.MACHINE_DEPENDENT_DEFAULT);
    public static final ConfigKey<Integer> IO_THREADS = ofInt(
                    "num.io.threads", 8, 1, THREADS_MAX, "Threads for disk work that would stall an event loop.")
            .dynamic();
    public static final ConfigKey<Integer> SEND_BUFFER = ofInt(
            "socket.send.buffer.bytes",
            -1,
            -1,
            "Send buffer of a connection (SO_SNDBUF); -1: the system's, which grows with what is sent. Apache Kafka's default, 102400, takes many system calls for one fetch.");
    public static final ConfigKey<Integer> RECEIVE_BUFFER = ofInt(
            "socket.receive.buffer.bytes",
            102_400,
            -1,
            "Receive buffer of a connection (SO_RCVBUF); -1: the system's.");
    public static final ConfigKey<Integer> BACKLOG = ofInt(
            "socket.listen.backlog.size",
            4096,
            1,
            "Connections that may wait to be accepted, as far as the system allows. Who comes beyond that tries again a"
                    + " second later, so Apache Kafka's default, 50, lets a crowd keep others out.");
    public static final ConfigKey<Integer> REQUEST_BYTES = ofInt(
            "socket.request.max.bytes",
            100 << 20,
            1,
            "Size of the largest request that is taken; a larger one closes its" + " connection.");
    public static final ConfigKey<Long> QUEUED_BYTES = ofLong(
                    "queued.max.request.bytes",
                    -1,
                    -1,
                    "Bytes of requests in flight, over all connections, above which nothing more"
                            + " is read; -1: a quarter of the largest heap.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> CONNECTIONS = ofInt(
                    "max.connections",
                    Integer.MAX_VALUE,
                    0,
                    "Clients' connections at the same time; brokers and administrators are let in above it. With the prefix listener.name.NAME. it limits one listener, without exceptions.")
            .critical()
            .dynamic();
    public static final ConfigKey<Integer> CONNECTIONS_PER_IP = ofInt(
                    "max.connections.per.ip",
                    Integer.MAX_VALUE,
                    0,
                    "Connections at the same time from one address, including those of brokers and administrators.")
            .critical()
            .dynamic();
    public static final ConfigKey<List<AddressLimit>> CONNECTIONS_OF_ADDRESSES = key(
                    "max.connections.per.ip.overrides",
                    ConfigType.STRING,
                    "",
                    ValueRule.list("a list of host:number", AddressLimit::parse),
                    "Addresses or host names with another limit than max.connections.per.ip, as host:number.")
            .critical()
            .dynamic();
    public static final ConfigKey<Integer> CONNECTION_RATE = ofInt(
                    "max.connection.creation.rate",
                    Integer.MAX_VALUE,
                    1,
                    "New connections per second; others wait to be accepted. The inter-broker listener is exempt unless it is the only one. With the prefix listener.name.NAME. it limits one listener.")
            .roundedUp(0, 1)
            .critical()
            .dynamic();
    public static final ConfigKey<Long> IDLE_MS = ofLong(
                    "connections.max.idle.ms",
                    600_000,
                    -1,
                    "How long a connection may be silent before it is closed; -1: for ever.")
            .roundedUpTo(-1);
    public static final ConfigKey<Integer> REQUEST_TIMEOUT_MS = ofInt(
            "request.timeout.ms",
            30_000,
            1,
            "How long a request that a broker forwards to the active controller may" + " take.");
    public static final ConfigKey<Long> CONNECT_TIMEOUT_MS = ofLong(
            "socket.connection.setup.timeout.ms",
            2000,
            1,
            "How long a TCP connection to another broker may take to be established.");
    public static final ConfigKey<String> METRICS_LISTENER = ofString(
            "metrics.listener",
            "",
            "Odradek's own: host:port of the HTTP endpoints /metrics and /health; empty:" + " none.");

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
            METRICS_LISTENER);
}
