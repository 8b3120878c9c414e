package io.odradek.sim.client;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.FindCoordinatorResponse.Coordinator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends one client's requests to its group or transaction coordinator, and rediscovers the coordinator when it moves.
 */
public final class CoordinatorClient {
    private static final long MS = SimClient.MS;
    private static final int NO_BROKER = -1;
    private static final int FIND_VERSION = 4;

    private final SimClient client;
    private final byte keyType;
    private final String group;
    private final List<PendingRequest> pendingRequests = new ArrayList<>();
    private int coordinator = NO_BROKER;

    /** A request that waits for FindCoordinator. */
    private record PendingRequest(Runnable send, Consumer<String> failed) {}

    CoordinatorClient(SimClient client, String group) {
        this(client, (byte) 0, group);
    }

    /**
     * @param keyType 0 for groups, 1 for transactional ids
     */
    public CoordinatorClient(SimClient client, byte keyType, String group) {
        this.client = client;
        this.keyType = keyType;
        this.group = group;
    }

    String group() {
        return group;
    }

    SimClient client() {
        return client;
    }

    /** The current coordinator, or -1 if unknown. Inside a response callback, it is the broker that responded. */
    public int coordinator() {
        return coordinator;
    }

    /** Forgets a coordinator that has moved or is unreachable. */
    void markUnknown() {
        coordinator = NO_BROKER;
    }

    /**
     * Whether the error only calls for a retry, at the same or another coordinator. The request may still have taken
     * effect.
     */
    public boolean shouldRetry(ErrorCode error) {
        return switch (error) {
            case COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, REQUEST_TIMED_OUT -> {
                markUnknown();
                yield true;
            }
            case COORDINATOR_LOAD_IN_PROGRESS -> true;
            default -> false;
        };
    }

    /** Runs the task after a retry backoff. */
    void afterBackoff(Runnable task) {
        client.after((50 + client.random().nextLong(100)) * MS, task);
    }

    public void request(
            Request request, int version, long timeoutMs, Consumer<Response> onResponse, Consumer<String> failed) {
        if (coordinator != NO_BROKER) {
            send(request, version, timeoutMs, onResponse, failed);
            return;
        }
        pendingRequests.add(new PendingRequest(() -> send(request, version, timeoutMs, onResponse, failed), failed));
        if (pendingRequests.size() == 1) {
            find();
        }
    }

    private void send(
            Request request, int version, long timeoutMs, Consumer<Response> onResponse, Consumer<String> failed) {
        int to = coordinator;
        client.call(to, timeoutMs * MS, request, version, onResponse, reason -> {
            if (coordinator == to) {
                markUnknown();
            }
            failed.accept(reason);
        });
    }

    /** One FindCoordinator serves all pending requests, because two could reorder them. */
    private void find() {
        client.call(
                client.anyBroker(),
                1000 * MS,
                FindCoordinatorRequest.builder()
                        .keyType(keyType)
                        .coordinatorKeys(List.of(group))
                        .build(),
                FIND_VERSION,
                response -> {
                    Coordinator one =
                            ((FindCoordinatorResponse) response).coordinators().getFirst();
                    if (one.errorCode() != 0) {
                        notFound(ErrorCode.forCode(one.errorCode()).name());
                    } else {
                        coordinator = one.nodeId();
                        takePending().forEach(each -> each.send.run());
                    }
                },
                this::notFound);
    }

    private void notFound(String reason) {
        takePending().forEach(each -> each.failed.accept(reason));
    }

    private List<PendingRequest> takePending() {
        List<PendingRequest> taken = List.copyOf(pendingRequests);
        pendingRequests.clear();
        return taken;
    }
}
