package io.odradek.client;

import io.odradek.common.version.BuildInfo;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.KafkaChannel;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one node, which carries one call at a time. It connects on demand, and asks for the node's API versions.
 * Confined to its connections' thread.
 */
final class NodeConnection {
    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The first with tagged fields. A node that lacks it says so in version 0. */
    private static final short API_VERSIONS_VERSION = 3;

    private record Sent(ApiKey key, short version, int correlationId) {}

    final String id;
    private final Node node;
    private final String clientId;
    private final Selector selector;
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private @Nullable Call call;
    private @Nullable Sent sent;
    private @Nullable ApiVersionsResponse versions;
    private boolean open;
    private int correlationId;

    /** After a failure, or while the node throttles this client. */
    private long notBeforeNanos = System.nanoTime();

    NodeConnection(Node node, String clientId, Selector selector) {
        this.id = node.idString() + "@" + ClientLibrary.address(node.host(), node.port());
        this.node = node;
        this.clientId = clientId;
        this.selector = selector;
    }

    /** Abandons the previous call, if that is not done. */
    Call start(Request request, int versionMax, Duration timeout) {
        abandon();
        call = new Call(node, request, versionMax, timeout, this::abandon);
        return call;
    }

    private void abandon() {
        if (call != null) {
            disconnect(new NetworkException("the request was abandoned"));
        }
    }

    /** Takes the call's next step, if it can. Returns how long a poll may wait before the next one. */
    long advance() {
        Call current = call;
        long now = System.nanoTime();
        if (current == null) {
            return Long.MAX_VALUE;
        } else if (now - current.deadlineNanos >= 0) {
            disconnect(new TimeoutException("timed out"));
            return 0;
        } else if (now - notBeforeNanos < 0) {
            return Math.min(notBeforeNanos - now, current.deadlineNanos - now);
        } else if (!open) {
            connect();
        } else if (sent == null
                && selector.isChannelReady(id)
                && selector.channel(id).isConnected()) {
            sendNext(current);
        }
        return current.isDone() || !open ? 0 : current.deadlineNanos - now;
    }

    private void connect() {
        try {
            if (untried.isEmpty()) {
                untried.addAll(List.of(InetAddress.getAllByName(node.host())));
            }
            var address = new InetSocketAddress(untried.remove(), node.port());
            selector.connect(id, address, Selectable.USE_DEFAULT_BUFFER_SIZE, Selectable.USE_DEFAULT_BUFFER_SIZE);
            open = true;
        } catch (IOException | IllegalArgumentException e) {
            onLost(new NetworkException(Objects.requireNonNullElse(e.getMessage(), e.toString()), e));
        }
    }

    private void sendNext(Call current) {
        if (versions == null) {
            untried.clear();
            var request = ApiVersionsRequest.builder()
                    .clientSoftwareName("odradek")
                    .clientSoftwareVersion(BuildInfo.CURRENT.version())
                    .includeOwnApis(true);
            send(request.build(), API_VERSIONS_VERSION);
        } else if (current.request instanceof ApiVersionsRequest) {
            call = null;
            current.complete(versions, () -> {});
        } else if (!trySend(current.request, current.versionMax)) {
            fail(unsupported(current.request));
        }
    }

    private boolean trySend(Request request, int versionMax) {
        ApiKey key = request.apiKey();
        for (ApiVersionsResponse.ApiVersion served :
                Objects.requireNonNull(versions).apiKeys()) {
            int version = Math.min(Math.min(versionMax, key.latestStableVersion()), served.maxVersion());
            if (served.apiKey() == key.id() && version >= served.minVersion()) {
                try {
                    send(request, (short) version);
                    return true;
                } catch (io.odradek.wire.codec.UnsupportedVersionException _) {
                    return false;
                }
            }
        }
        return false;
    }

    void send(Request request, short version) {
        // SASL reauthentication uses the highest correlation ids.
        correlationId = (correlationId + 1) % (1 << 30);
        ByteBuffer frame =
                OutFrame.request(correlationId, clientId, request, version).toBuffer();
        selector.send(new NetworkSend(id, new ByteBufferSend(frame)));
        sent = new Sent(request.apiKey(), version, correlationId);
    }

    private UnsupportedVersionException unsupported(Request request) {
        return new UnsupportedVersionException("Broker %d runs a release without %s%s"
                .formatted(
                        node.id(),
                        request.apiKey().apiName(),
                        request.apiKey().isOwn() ? ": finish the upgrade first." : " in the needed version."));
    }

    /** @param release frees the frame's memory */
    void onResponse(ByteBuffer frame, Runnable release) {
        Call current = call;
        Sent request = sent;
        sent = null;
        try {
            if (current == null || request == null || frame.getInt(0) != request.correlationId) {
                throw new IOException("its correlation id is unexpected");
            } else if (request.key == ApiKey.API_VERSIONS) {
                onVersions(frame, request);
            } else {
                onResult(current, read(frame, request), release);
            }
        } catch (IOException | MalformedMessageException | IndexOutOfBoundsException e) {
            disconnect(new NetworkException("its response is malformed: " + e.getMessage(), e));
        }
        if (current == null || !current.hasResponse()) {
            release.run();
        }
    }

    private static Response read(ByteBuffer frame, Sent request) {
        var in = new WireReader(frame);
        var _ = Frames.readResponseHeader(in, request.key, request.version);
        return Frames.readResponseBody(in, request.key, request.version);
    }

    private void onVersions(ByteBuffer frame, Sent request) {
        short error = frame.getShort(Integer.BYTES);
        if (error == ErrorCode.NONE.code()) {
            versions = (ApiVersionsResponse) read(frame, request);
        } else if (error == ErrorCode.UNSUPPORTED_VERSION.code() && request.version > 0) {
            send(ApiVersionsRequest.builder().build(), (short) 0);
        } else {
            disconnect(ClientLibrary.exception(error, null));
        }
    }

    private void onResult(Call current, Response received, Runnable release) {
        notBeforeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(received.throttleTimeMs());
        call = null;
        current.complete(received, release);
    }

    /** Whether the selector has refused the memory for this connection's response. */
    boolean isRefused() {
        KafkaChannel channel = selector.channel(id);
        NetworkReceive receive = channel == null ? null : channel.currentReceive();
        return receive != null && receive.requiredMemoryAmountKnown() && !receive.memoryAllocated();
    }

    /** A call goes on while the host has another address. */
    void onLost(KafkaException cause) {
        if (untried.isEmpty() || cause instanceof AuthenticationException) {
            notBeforeNanos = System.nanoTime() + (call == null ? 0 : RECONNECT_NANOS);
            disconnect(cause);
        } else {
            open = false;
        }
    }

    void disconnect(KafkaException cause) {
        selector.close(id);
        open = false;
        sent = null;
        versions = null;
        untried.clear();
        fail(cause);
    }

    private void fail(KafkaException cause) {
        if (call != null) {
            call.fail(cause);
            call = null;
        }
    }
}
