package io.odradek.http.proxy.consume.group;

import io.odradek.common.http.ClientIdentity;
import io.odradek.http.proxy.client.KafkaClients;
import io.odradek.http.proxy.consume.support.Readers;
import io.odradek.http.proxy.consume.support.Slots;
import io.odradek.http.proxy.fetch.Fetcher;
import io.odradek.http.proxy.runtime.VirtualThreads;
import io.odradek.http.proxy.shared.ProxyContext;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** This node's consumer instances. Thread-safe, by concurrent collections. */
public final class ConsumerInstances implements AutoCloseable {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

    private final Readers readers;
    private final Slots slots;
    private final int nodeId;
    private final Duration idleTimeout;
    private final Set<ConsumerInstance.Key> names = ConcurrentHashMap.newKeySet();
    private final Map<ConsumerInstance.Key, ConsumerInstance> instances = new ConcurrentHashMap<>();

    public ConsumerInstances(ProxyContext context, Readers readers, int maxInstances) {
        this.readers = readers;
        slots = new Slots("consumer instances", maxInstances);
        nodeId = context.settings().nodeId();
        idleTimeout = context.settings().consumerIdleTimeout();
    }

    ConsumerInstance create(Exchange exchange, InstanceOptions options) {
        String name = Objects.requireNonNullElseGet(
                options.name(), () -> "rest-consumer-" + nodeId + "-" + UUID.randomUUID());
        var key = new ConsumerInstance.Key(exchange.caller().principal(), exchange.path("group"), name);
        Slots.Slot slot = slots.acquire(key.principal());
        if (!names.add(key)) {
            slot.close();
            throw new HttpError(
                    ConsumerErrors.NAME_TAKEN,
                    "Group " + HttpError.quote(key.group()) + " already has a consumer instance "
                            + HttpError.quote(name) + " on this node.");
        }
        Runnable release = () -> {
            instances.remove(key);
            names.remove(key);
            slot.close();
        };
        try {
            ClientIdentity identity = readers.identity(exchange.caller());
            var owner = new ConsumerInstance.Owner(identity, exchange.visibility());
            var instance = new ConsumerInstance(
                    key, options, openSession(exchange, identity, options), owner, idleTimeout, release);
            instances.put(key, instance);
            var _ = KafkaClients.withClassLoader(() -> VirtualThreads.start("rest-proxy-consumer", instance::run));
            return instance;
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    /** The caller's instance that the path names. */
    ConsumerInstance find(Exchange exchange) {
        var key = new ConsumerInstance.Key(
                exchange.caller().principal(), exchange.path("group"), exchange.path("instance"));
        ConsumerInstance instance = instances.get(key);
        if (instance == null || instance.isStopRequested()) {
            throw new HttpError(
                    ConsumerErrors.INSTANCE_NOT_FOUND,
                    "Consumer instance not found: " + key.principal() + " has no instance "
                            + HttpError.quote(key.name())
                            + " in group " + HttpError.quote(key.group()) + " on node " + nodeId
                            + ". An instance exists only on the node that created it, so use its base_uri and not a load"
                            + " balancer. It ends after " + idleTimeout.toMillis() + " ms without a request, with its"
                            + " node, or when its creator's credentials or permission for the group end.");
        }
        readers.identity(exchange.caller());
        instance.checkWith(exchange.visibility());
        return instance;
    }

    @Override
    public void close() {
        List<ConsumerInstance> open = List.copyOf(instances.values());
        open.forEach(ConsumerInstance::requestStop);
        long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        try {
            for (ConsumerInstance instance : open) {
                instance.awaitClosed(Duration.ofNanos(end - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ConsumerSession openSession(Exchange exchange, ClientIdentity identity, InstanceOptions options) {
        Fetcher fetcher = readers.fetcher(exchange.caller(), options.isolation());
        try {
            var consumer = KafkaClients.newConsumer(identity, GroupMember.settings(exchange.path("group"), options));
            return new ConsumerSession(new GroupMember(consumer, fetcher, options.autoCommit()), fetcher, options);
        } catch (RuntimeException e) {
            fetcher.close();
            throw e;
        }
    }
}
