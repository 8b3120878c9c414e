package io.odradek.http.proxy.client;

import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Reads the cluster's metadata through one admin client for each identity. Only {@link #create} creates a topic. The
 * route checks the caller's permissions first, because callers share the cache. Thread-safe.
 */
public final class TopicDirectory implements AutoCloseable {
    private static final int MAX_ADMINS = 32;
    private static final int MAX_CREATIONS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CACHE_TIME = Duration.ofSeconds(1);
    private static final Duration CREATION_BACKOFF = Duration.ofMillis(50);
    private static final Map<String, Object> ADMIN_SETTINGS = Map.of(
            CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
            (int) TIMEOUT.toMillis() / 2,
            CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG,
            (int) TIMEOUT.toMillis());

    private static final Map<String, Object> CREATOR_SETTINGS = Map.of(
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, true, ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");

    /** A call of the admin client, which waits for its results with {@link KafkaErrors#await}. */
    @FunctionalInterface
    public interface AdminCall<T> {
        T run(Admin admin) throws InterruptedException;
    }

    private record Cached(PartitionLeaders leaders, long readNanos) {
        boolean isFresh() {
            return System.nanoTime() - readNanos < CACHE_TIME.toNanos();
        }
    }

    private final ClientPool<Admin> admins = new ClientPool<>(
            "admin clients", MAX_ADMINS, ClientPool.Sharing.SHARED, KafkaClients::abort, System::nanoTime);
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();
    private final Semaphore creations = new Semaphore(MAX_CREATIONS, true);
    private final KafkaClients clients;

    public TopicDirectory(KafkaClients clients) {
        this.clients = clients;
    }

    public <T> T withAdmin(Caller caller, AdminCall<T> call) throws InterruptedException {
        ClientIdentity identity = clients.identity(caller);
        try (var lease = admins.lease(identity.key(), () -> KafkaClients.newAdmin(identity, ADMIN_SETTINGS), TIMEOUT)) {
            try {
                return call.run(lease.client());
            } catch (AuthenticationException e) {
                lease.retire();
                throw e;
            }
        }
    }

    public Optional<TopicDescription> describe(Caller caller, String topic) throws InterruptedException {
        try {
            return Optional.ofNullable(withAdmin(
                            caller,
                            admin -> KafkaErrors.await(
                                    admin.describeTopics(List.of(topic)).allTopicNames()))
                    .get(topic));
        } catch (UnknownTopicOrPartitionException | InvalidTopicException e) {
            return Optional.empty();
        }
    }

    /** The result may be up to 1 s old, unless the topic is missing or has a partition without a leader. */
    public Optional<PartitionLeaders> leaders(Caller caller, String topic) throws InterruptedException {
        Cached cached = cache.get(topic);
        return cached != null && cached.isFresh() ? Optional.of(cached.leaders()) : currentLeaders(caller, topic);
    }

    public Optional<PartitionLeaders> currentLeaders(Caller caller, String topic) throws InterruptedException {
        long now = System.nanoTime();
        Optional<PartitionLeaders> leaders = describe(caller, topic).map(PartitionLeaders::of);
        leaders.filter(PartitionLeaders::allHaveLeaders)
                .ifPresentOrElse(found -> cache.put(topic, new Cached(found, now)), () -> cache.remove(topic));
        return leaders;
    }

    /**
     * Has a broker create the topic automatically, with that broker's defaults and rules. Empty if the broker does not
     * do that. A consumer makes the request because, unlike a producer, it returns a refusal at once.
     */
    public Optional<PartitionLeaders> create(Caller caller, String topic) throws InterruptedException {
        if (!creations.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw KafkaErrors.busy(MAX_CREATIONS + " topic creations in progress");
        }
        try {
            Optional<PartitionLeaders> existing = leaders(caller, topic);
            if (existing.isPresent()) {
                return existing;
            }
            try (Consumer<byte[], byte[]> consumer =
                    KafkaClients.newConsumer(clients.identity(caller), CREATOR_SETTINGS)) {
                if (consumer.partitionsFor(topic, TIMEOUT).isEmpty()) {
                    return Optional.empty();
                }
            }
            return awaitVisible(caller, topic);
        } finally {
            creations.release();
        }
    }

    /** Closes the admin clients that have been idle this long, and drops outdated entries of the cache. */
    public void expire(Duration idleTime) {
        cache.values().removeIf(cached -> !cached.isFresh());
        admins.closeIdle(idleTime);
    }

    @Override
    public void close() {
        admins.close();
    }

    /** The admin client may ask a broker that does not have the new topic yet. */
    private Optional<PartitionLeaders> awaitVisible(Caller caller, String topic) throws InterruptedException {
        long start = System.nanoTime();
        Optional<PartitionLeaders> leaders = currentLeaders(caller, topic);
        while (leaders.filter(PartitionLeaders::allHaveLeaders).isEmpty()
                && System.nanoTime() - start < TIMEOUT.toNanos()) {
            Thread.sleep(CREATION_BACKOFF);
            leaders = currentLeaders(caller, topic);
        }
        return leaders;
    }
}
