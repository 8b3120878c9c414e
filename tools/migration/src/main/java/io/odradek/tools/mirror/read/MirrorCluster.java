package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.mirror.compare.MirroredTopicConfig;
import io.odradek.tools.state.ConfigView;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** An admin connection to the source or the target cluster of a mirror. Thread-safe. */
public final class MirrorCluster implements AutoCloseable {
    private final String name;
    private final Properties properties;
    private final Admin admin;

    /**
     * @param name the cluster's name in messages
     */
    public MirrorCluster(String name, Properties properties) {
        this.name = name;
        this.properties = properties;
        try {
            this.admin = Admin.create(properties);
        } catch (KafkaException e) {
            throw failure("connect", e);
        }
    }

    public Admin admin() {
        return admin;
    }

    /** A copy of the client configuration. */
    public Properties properties() {
        var copy = new Properties();
        copy.putAll(properties);
        return copy;
    }

    /** How long a read may make no progress. */
    Duration timeout() {
        return Duration.ofMillis(Long.parseLong(
                properties.getProperty("default.api.timeout.ms", "60000").strip()));
    }

    public String address() {
        return properties.getProperty("bootstrap.servers", "");
    }

    public String clusterId() {
        return String.valueOf(await("connect", admin.describeCluster().clusterId()));
    }

    /**
     * Whether the brokers are older than Kafka 2.4, detected with a harmless request that was added in that release.
     */
    public boolean isOld() {
        return failsWith(
                "connect",
                admin.listPartitionReassignments(Set.of()).reassignments(),
                UnsupportedVersionException.class);
    }

    /** All topics except the brokers' internal ones. */
    public Set<String> topics() {
        return await("list topics", admin.listTopics().names());
    }

    public Map<String, TopicDescription> describe(Collection<String> topics) {
        return await("describe topics", admin.describeTopics(topics).allTopicNames());
    }

    Optional<Node> leader(TopicPartition partition) {
        return describe(List.of(partition.topic())).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(found -> found.partition() == partition.partition()
                        && found.leader() != null
                        && !found.leader().isEmpty())
                .map(TopicPartitionInfo::leader)
                .findFirst();
    }

    public Map<String, MirroredTopicConfig> settings(Collection<String> topics) {
        var resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        var settings = new HashMap<String, MirroredTopicConfig>();
        await("describe the topic configs", admin.describeConfigs(resources).all())
                .forEach((topic, config) -> {
                    ConfigView view = ConfigView.ofTopic(config, _ -> true);
                    settings.put(topic.name(), new MirroredTopicConfig(view.values(), view.overrides()));
                });
        return settings;
    }

    /** High watermarks. */
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        var latest = partitions.stream().collect(Collectors.toMap(p -> p, _ -> OffsetSpec.latest()));
        var ends = new HashMap<TopicPartition, Long>();
        await("list the end offsets", admin.listOffsets(latest).all()).forEach((p, end) -> ends.put(p, end.offset()));
        return ends;
    }

    /** Empty if the brokers have no authorizer. */
    public Optional<Set<AclBinding>> acls() {
        String action = "list ACLs (--skip acls omits them)";
        var acls = admin.describeAcls(AclBindingFilter.ANY).values();
        return failsWith(action, acls, SecurityDisabledException.class)
                ? Optional.empty()
                : Optional.of(Set.copyOf(await(action, acls)));
    }

    /**
     * @param action the action, to follow "cannot" in the error message
     */
    public <T> T await(String action, Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw failure(action, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(action, e);
        }
    }

    /** Whether the call fails with that error; an authorization failure counts as false. */
    private boolean failsWith(String action, Future<?> future, Class<? extends Exception> error) {
        try {
            await(action, future);
            return false;
        } catch (CommandException e) {
            if (error.isInstance(e.getCause()) || e.getCause() instanceof AuthorizationException) {
                return error.isInstance(e.getCause());
            }
            throw e;
        }
    }

    CommandException failure(String action, Throwable e) {
        Throwable cause = Launcher.cause(e);
        String reason = cause instanceof TimeoutException
                ? "timed out; check the address, the security settings, and that the brokers are running"
                : Launcher.errorMessage(cause);
        return new CommandException("On %s, cannot %s: %s".formatted(this, action, reason), cause);
    }

    @Override
    public String toString() {
        return "%s (%s)".formatted(name, address());
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
