package io.odradek.testkit;

import io.odradek.testkit.internal.InProcessBackend;
import io.odradek.testkit.internal.RecentLines;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A running cluster: brokers 1 to N, and a controller that no fault touches. It listens on the loopback interface only.
 *
 * <pre>{@code
 * try (var cluster = OdradekCluster.builder().brokers(3).topic("orders", 6).start()) {
 *     var producer = new KafkaProducer<>(cluster.clientConfig(), new StringSerializer(), new StringSerializer());
 *     cluster.leader("orders", 0).kill();
 * }
 * }</pre>
 *
 * <p>Every method returns when all live brokers show its effect, so tests need no sleeps. A wrong argument is an
 * {@link IllegalArgumentException}; any other failure, including a timeout, is an {@link IllegalStateException}.
 * Thread-safe. An interrupt does not end a call, and the thread's interrupt status is preserved.
 */
public final class OdradekCluster implements AutoCloseable {
    /** What a network partition can cut brokers off from. */
    public enum Peer {
        /** The brokers outside the partition: replication stops. */
        BROKERS,
        /** The controller, which then fences the brokers and moves their leaders. */
        CONTROLLER,
        /** All clients. */
        CLIENTS
    }

    private final InProcessBackend backend;
    private final RecentLines log;
    private final String bootstrapServers;
    private final String clusterId;
    private final List<Broker> brokers;
    private volatile boolean closed;

    private OdradekCluster(InProcessBackend backend, RecentLines log, int brokerCount, Map<String, String> started) {
        this.backend = backend;
        this.log = log;
        bootstrapServers = value(started, "bootstrap.servers");
        clusterId = value(started, "cluster.id");
        var all = new ArrayList<Broker>();
        for (int id = 1; id <= brokerCount; id++) {
            String prefix = "broker." + id + ".";
            all.add(new Broker(
                    this,
                    id,
                    Integer.parseInt(value(started, prefix + "port")),
                    started.get(prefix + "registry"),
                    started.get(prefix + "proxy")));
        }
        brokers = List.copyOf(all);
    }

    /** Returns a builder for one broker on a free port, without topics or security. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the addresses of all brokers, for the clients' {@code bootstrap.servers}. They survive restarts. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    public String clusterId() {
        return clusterId;
    }

    /**
     * Returns the URLs of the {@linkplain Builder#schemaRegistry schema registry} on all brokers, separated by commas,
     * for the serializers' {@code schema.registry.url}. They survive restarts.
     */
    public String schemaRegistryUrl() {
        return brokers.stream().map(Broker::schemaRegistryUrl).collect(Collectors.joining(","));
    }

    /** Returns the URL at which broker 1 serves records over HTTP; see {@link Builder#schemaRegistry}. */
    public String restProxyUrl() {
        return broker(1).restProxyUrl();
    }

    /**
     * Returns what a Java client needs to connect: {@code bootstrap.servers}, the SASL and TLS settings if any, and those
     * of Confluent's serializers if there is a schema registry. The map is a new, mutable one.
     */
    public Map<String, Object> clientConfig() {
        return new HashMap<>(run(new Command("client-config")));
    }

    /** Like {@link #clientConfig()}, for one of the {@linkplain Builder#user users}. */
    public Map<String, Object> clientConfig(String user) {
        return new HashMap<>(run(new Command("client-config").with("user", user)));
    }

    /** Creates a topic with three replicas, or one on each broker if there are fewer. The topic must not exist. */
    public void createTopic(String name, int partitions) {
        run(new Command("create-topic").with("name", name).with("partitions", partitions));
    }

    public void createTopic(String name, int partitions, int replicas) {
        createTopic(name, partitions, replicas, Map.of());
    }

    /** @param config topic configs, such as {@code cleanup.policy} */
    public void createTopic(String name, int partitions, int replicas, Map<String, ?> config) {
        run(new Command("create-topic")
                .with("name", name)
                .with("partitions", partitions)
                .with("replicas", replicas)
                .withConfig("", config));
    }

    /** Returns the partition count of each topic, except internal topics, sorted by name. */
    public Map<String, Integer> topics() {
        var topics = new TreeMap<String, Integer>();
        run(new Command("topics")).forEach((name, partitions) -> topics.put(name, Integer.valueOf(partitions)));
        return topics;
    }

    /** Returns all brokers in the order of their ids, whether they run or not. */
    public List<Broker> brokers() {
        return brokers;
    }

    /** @param id from 1 to the number of brokers */
    public Broker broker(int id) {
        if (id < 1 || id > brokers.size()) {
            throw new IllegalArgumentException(
                    "There is no broker " + id + ": the cluster's broker ids are " + idsExcept(Set.of()));
        }
        return brokers.get(id - 1);
    }

    /** Returns the partition's leader; waits for an election that is in progress. */
    public Broker leader(String topic, int partition) {
        return brokerOf(new Command("leader").with("topic", topic).with("partition", partition));
    }

    /** Returns the group's coordinator. The group need not exist yet. */
    public Broker groupCoordinator(String groupId) {
        return brokerOf(new Command("group-coordinator").with("group", groupId));
    }

    /** Returns the transactional id's coordinator. The id need not be in use yet. */
    public Broker transactionCoordinator(String transactionalId) {
        return brokerOf(new Command("transaction-coordinator").with("transactional.id", transactionalId));
    }

    /** Makes a broker the partition's leader. If it is not a replica yet, the partition is reassigned first. */
    public void moveLeader(String topic, int partition, int brokerId) {
        run(broker(brokerId).command("move-leader").with("topic", topic).with("partition", partition));
    }

    /** Makes a broker the coordinator of the group, and of all groups in the same partition of the offsets topic. */
    public void moveGroupCoordinator(String groupId, int brokerId) {
        run(broker(brokerId).command("move-group-coordinator").with("group", groupId));
    }

    /** Makes a broker the coordinator of the transactional id, and of all ids in the same partition. */
    public void moveTransactionCoordinator(String transactionalId, int brokerId) {
        run(broker(brokerId).command("move-transaction-coordinator").with("transactional.id", transactionalId));
    }

    /**
     * Cuts brokers off from the other brokers and the controller, and returns when they are fenced. They still reach
     * each other, and clients still reach them. Replaces an earlier partition, and lasts until {@link #healNetwork}.
     */
    public void partitionNetwork(int... brokerIds) {
        partitionNetwork(Arrays.stream(brokerIds).boxed().toList(), Peer.BROKERS, Peer.CONTROLLER);
    }

    /** Like {@link #partitionNetwork(int...)}, but cuts the brokers off from exactly the given peers. */
    public void partitionNetwork(Collection<Integer> brokerIds, Peer... from) {
        if (brokerIds.isEmpty() || from.length == 0) {
            throw new IllegalArgumentException("A network partition needs at least one broker id and one peer");
        }
        List<Integer> inside =
                brokerIds.stream().map(id -> broker(id).id()).distinct().toList();
        List<Integer> outside = idsExcept(inside);
        Object connected = outside.isEmpty() ? "none" : outside;
        List<Peer> peers = List.of(from);
        run(new Command("partition-network")
                .with("groups", peers.contains(Peer.BROKERS) ? inside : idsExcept(Set.of()))
                .with("controller", peers.contains(Peer.CONTROLLER) ? connected : "all")
                .with("clients", peers.contains(Peer.CLIENTS) ? connected : "all"));
    }

    /** Ends the network partition, and returns when the running brokers are in sync again. */
    public void healNetwork() {
        run(new Command("heal-network"));
    }

    /**
     * Selects the next requests of an API that clients send to any broker, for a fault.
     *
     * @param api the API's name in the Kafka protocol, such as {@code Produce} or {@code OFFSET_COMMIT}
     */
    public NextRequests nextRequests(String api, int count) {
        return NextRequests.of(this, api, count);
    }

    /**
     * Undoes all faults: cancels request faults, heals the network, frees the disks, and resumes or starts every broker.
     * Records stay, and so do leaders and coordinators that have moved.
     */
    public void clearFaults() {
        // Without waiting: a broker cannot catch up with a leader that is still down.
        run(new Command("clear-faults").with("wait", false));
        for (Broker broker : brokers) {
            if (broker.state() != Broker.State.RUNNING) {
                broker.start();
            }
        }
        run(new Command("clear-faults"));
    }

    /**
     * Returns the last 200 entries of the nodes' log, oldest first; also after {@link #close}. To see the whole log on
     * standard error, set the system property {@code odradek.testkit.log} to a level, such as {@code INFO}.
     */
    public List<String> recentLog() {
        return log.snapshot();
    }

    /** Stops all nodes and deletes their files. Further calls do nothing. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            backend.close();
        }
    }

    @Override
    public String toString() {
        return "Odradek cluster at " + bootstrapServers;
    }

    Map<String, String> run(Command command) {
        if (closed) {
            throw new IllegalStateException("The " + this + " is closed");
        }
        return backend.call(command.values());
    }

    String query(Command command, String key) {
        return value(run(command), key);
    }

    private Broker brokerOf(Command command) {
        return broker(Integer.parseInt(query(command, "broker")));
    }

    private List<Integer> idsExcept(Collection<Integer> excluded) {
        return brokers.stream()
                .map(Broker::id)
                .filter(id -> !excluded.contains(id))
                .toList();
    }

    private static String value(Map<String, String> result, String key) {
        return Objects.requireNonNull(result.get(key), key);
    }

    /** Describes a cluster. Each {@link #start} starts a new one. Not thread-safe, except for {@code start}. */
    public static final class Builder {
        private static final int RECENT_LOG_LINES = 200;

        private Command start = new Command("start");

        /** 0 until set. */
        private int brokers;

        private int portCount;
        private int topics;
        private int users;

        private Builder() {}

        /** Sets the number of brokers, from 1 to 16. The default is 1, or the number of {@link #ports}. */
        public Builder brokers(int count) {
            if (count < 1) {
                throw new IllegalArgumentException("A cluster needs at least 1 broker, not " + count);
            }
            brokers = count;
            return this;
        }

        /** Sets one port for each broker. 0 selects a free port, which is the default. */
        public Builder ports(int... ports) {
            if (ports.length == 0) {
                throw new IllegalArgumentException("ports() needs one port for each broker");
            }
            portCount = ports.length;
            return set("ports", Arrays.stream(ports).boxed().toList());
        }

        /** Adds a topic with three replicas, or one on each broker if there are fewer. */
        public Builder topic(String name, int partitions) {
            String prefix = "topic." + topics + ".";
            start = start.with(prefix + "name", name).with(prefix + "partitions", partitions);
            topics++;
            return this;
        }

        public Builder topic(String name, int partitions, int replicas) {
            return topic(name, partitions, replicas, Map.of());
        }

        /** @param config topic configs, such as {@code cleanup.policy} */
        public Builder topic(String name, int partitions, int replicas, Map<String, ?> config) {
            String prefix = "topic." + topics + ".";
            start = start.withConfig(prefix, config).with(prefix + "replicas", replicas);
            return topic(name, partitions);
        }

        /** Sets a broker config on all nodes, under its name in Apache Kafka. A collection becomes a list. */
        public Builder config(String key, Object value) {
            start = start.withConfig("", key, value);
            return this;
        }

        /** Sets a broker config on one broker, such as {@code broker.rack}. */
        public Builder config(int brokerId, String key, Object value) {
            start = start.withConfig("broker." + brokerId + ".", key, value);
            return this;
        }

        /**
         * Requires clients to authenticate. Without a {@link #user}, there is one user {@code admin} with a generated
         * password.
         *
         * @param mechanism {@code PLAIN}, {@code SCRAM-SHA-256} or {@code SCRAM-SHA-512}. It goes into
         *     {@link OdradekCluster#clientConfig()}; the brokers accept all three
         */
        public Builder sasl(String mechanism) {
            return set("sasl", mechanism);
        }

        /**
         * Adds a user for {@link #sasl}. The first one is in {@link OdradekCluster#clientConfig()}, and is a super user
         * if an authorizer is configured.
         */
        public Builder user(String name, String password) {
            String prefix = "user." + users + ".";
            start = start.with(prefix + "name", name).with(prefix + "password", password);
            users++;
            return this;
        }

        /** Encrypts client connections with generated certificates, which the client config trusts. */
        public Builder tls() {
            return set("tls", true);
        }

        /** Like {@link #tls}, and requires the client certificate {@code CN=client}, which the client config has. */
        public Builder mutualTls() {
            return tls().set("tls.client.auth", true);
        }

        /**
         * Serves the schema registry and records over HTTP on every broker, on free ports. They use the users of {@link
         * #sasl}, and HTTPS with {@link #tls}.
         */
        public Builder schemaRegistry() {
            return set("schema.registry", true);
        }

        /** Starts a cluster, and returns when it serves all its topics. A failed start leaves nothing behind. */
        public OdradekCluster start() {
            int count = brokers > 0 ? brokers : Math.max(1, portCount);
            KitProperties properties = KitProperties.read();
            var log = new RecentLines(RECENT_LOG_LINES);
            InProcessBackend backend = new InProcessBackend(line -> {
                log.add(line);
                if (properties.printLog()) {
                    System.err.println(line);
                }
            });
            try {
                Command command = start.with("brokers", count).with("log.level", properties.logLevel());
                return new OdradekCluster(backend, log, count, backend.call(command.values()));
            } catch (RuntimeException e) {
                try {
                    backend.close();
                } catch (RuntimeException closing) {
                    e.addSuppressed(closing);
                }
                throw e;
            }
        }

        private Builder set(String key, Object value) {
            start = start.with(key, value);
            return this;
        }
    }
}
