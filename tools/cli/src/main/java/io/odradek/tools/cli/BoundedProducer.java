package io.odradek.tools.cli;

import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * The producer of commands that send many records. It bounds their memory and every wait, and stops at a fatal error.
 * {@code buffer.memory} is not enough, because it counts only the encoded bytes, which are a small part of the heap that a
 * short or well compressed record holds until it completes.
 *
 * <p>An error is fatal if the following records would fail too: a send that blocked for {@code max.block.ms}, or a rejection
 * of the client or the topic. Confined to one thread, except for {@link #hasFailed} and {@link #client}.
 */
public final class BoundedProducer implements AutoCloseable {
    /** The heap that a record's future, callbacks and headers list take, rounded up. */
    private static final int RECORD_OVERHEAD_BYTES = 512;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final Producer<byte[], byte[]> client;
    private final int inFlightBytesMax;
    private final Duration sendTimeout;
    private final Duration flushTimeout;
    private final Semaphore freeBytes;
    private final AtomicReference<@Nullable Exception> fatalError = new AtomicReference<>();

    public BoundedProducer(
            Producer<byte[], byte[]> client, int inFlightBytesMax, Duration sendTimeout, Duration flushTimeout) {
        this.client = client;
        this.inFlightBytesMax = inFlightBytesMax;
        this.sendTimeout = sendTimeout;
        this.flushTimeout = flushTimeout;
        this.freeBytes = new Semaphore(inFlightBytesMax);
    }

    /** A producer whose records in flight take at most 1/4 of the heap. */
    public static BoundedProducer open(Properties settings) {
        ConfigDef timeouts = new ConfigDef();
        ProducerConfig.configDef().configKeys().values().stream()
                .filter(key -> key.name.endsWith(".ms"))
                .forEach(timeouts::define);
        var config = new AbstractConfig(timeouts, settings, false);
        long requestMs = config.getInt(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG);
        // The client raises the default delivery timeout to the request timeout.
        long deliveryMs = Math.max(config.getInt(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG), requestMs);
        return new BoundedProducer(
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()),
                (int) Math.min(Runtime.getRuntime().maxMemory() / 4, Integer.MAX_VALUE),
                Duration.ofMillis(config.getLong(ProducerConfig.MAX_BLOCK_MS_CONFIG)),
                Duration.ofMillis(deliveryMs + requestMs));
    }

    /** For transactions and metrics; not for sending. */
    public Producer<byte[], byte[]> client() {
        return client;
    }

    /**
     * Blocks while too many records are in flight. Every failure goes to the callback; a fatal one does so before
     * {@link #hasFailed} becomes true.
     */
    public void send(ProducerRecord<byte[], byte[]> record, Callback callback) throws InterruptedException {
        int bytes = (int) Math.min(heapBytes(record), inFlightBytesMax);
        Thread sender = Thread.currentThread();
        try {
            reserve(bytes);
            var _ = client.send(record, (metadata, e) -> {
                callback.onCompletion(metadata, e);
                // A timeout on the sender's thread is that of max.block.ms; any other is one batch's.
                if (e instanceof TimeoutException ? sender.equals(Thread.currentThread()) : isRejection(e)) {
                    fatalError.compareAndSet(null, e);
                }
                freeBytes.release(bytes);
            });
        } catch (KafkaException e) {
            callback.onCompletion(null, e);
            fatalError.compareAndSet(null, e);
        }
    }

    private void reserve(int bytes) throws InterruptedException {
        if (hasFailed()) {
            throw new KafkaException("The producer has stopped after a fatal error.");
        }
        if (!freeBytes.tryAcquire(bytes, sendTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new TimeoutException("The records in flight were not acknowledged within max.block.ms (%d ms)."
                    .formatted(sendTimeout.toMillis()));
        }
    }

    private static long heapBytes(ProducerRecord<byte[], byte[]> record) {
        long bytes = RECORD_OVERHEAD_BYTES + length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            bytes += RECORD_OVERHEAD_BYTES / 4 + header.key().length() + length(header.value());
        }
        return bytes;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private static boolean isRejection(@Nullable Exception e) {
        return e instanceof AuthenticationException
                || e instanceof AuthorizationException
                || e instanceof InvalidTopicException
                || e instanceof UnsupportedVersionException;
    }

    /** Whether there was a fatal error, after which nothing is sent. */
    public boolean hasFailed() {
        return fatalError.get() != null;
    }

    /** @throws CommandException if there was a fatal error */
    public void requireNoFatalError() {
        Exception e = fatalError.get();
        if (e != null) {
            throw new CommandException(
                    "Stopped producing after a fatal error: " + Launcher.errorMessage(e)
                            + (e instanceof TimeoutException ? " Check the cluster with kafka-explain.sh." : ""),
                    e);
        }
    }

    /** Waits until every record has completed. After a fatal error, it fails those that are still in flight. */
    public void flush() {
        if (!hasFailed() && freeBytes.availablePermits() < inFlightBytesMax) {
            try {
                // The client expires no records while it waits for a producer id, or after its I/O thread has died.
                if (!Thread.startVirtualThread(client::flush).join(flushTimeout)) {
                    fatalError.compareAndSet(
                            null, new TimeoutException("Records were not acknowledged within delivery.timeout.ms."));
                }
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
        if (hasFailed()) {
            client.close(Duration.ZERO);
        }
    }

    @Override
    public void close() {
        try {
            flush();
        } finally {
            client.close(CLOSE_TIMEOUT);
        }
    }
}
