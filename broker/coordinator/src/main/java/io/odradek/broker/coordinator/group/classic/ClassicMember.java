package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One member of a classic group. {@link ClassicGroup} maintains the group-level counts and indexes. */
public final class ClassicMember {
    static final ByteBuffer EMPTY_BYTES = ByteBuffer.allocate(0).asReadOnlyBuffer();
    private static final long PROTOCOL_BYTES = 192;

    /**
     * An assignment strategy that the member supports.
     *
     * @param metadata opaque to the coordinator; a copy of the request's bytes
     */
    public record Protocol(String name, ByteBuffer metadata) {}

    private final String id;
    private final @Nullable String instanceId;
    private final String clientId;
    private final String clientHost;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<Protocol> protocols;
    private ByteBuffer assignment = EMPTY_BYTES;

    @Nullable
    ParkedRequest<JoinGroupResponse> join;

    @Nullable
    ParkedRequest<SyncGroupResponse> sync;

    /** Whether it has yet to be part of a generation, and so does not send heartbeats yet. */
    boolean isNew;

    ClassicMember(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            List<Protocol> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.clientId = clientId;
        this.clientHost = clientHost;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = protocols;
    }

    public String id() {
        return id;
    }

    public @Nullable String instanceId() {
        return instanceId;
    }

    public String clientId() {
        return clientId;
    }

    public String clientHost() {
        return clientHost;
    }

    public int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    public int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    /** In order of preference. */
    public List<Protocol> protocols() {
        return protocols;
    }

    /** The bytes that the group leader sent; empty while it has no assignment. */
    public ByteBuffer assignment() {
        return assignment;
    }

    static long baseBytes(String memberId) {
        return GroupMemory.MEMBER_BYTES + 2L * memberId.length();
    }

    /** Its estimated heap size. */
    long heapBytes() {
        long bytes = baseBytes(id) + clientId.length() + assignment.remaining();
        for (Protocol protocol : protocols) {
            bytes += PROTOCOL_BYTES
                    + protocol.name().length()
                    + protocol.metadata().remaining();
        }
        return bytes;
    }

    /** For the server log and the history. */
    String describe() {
        return GroupEvents.member(id(), instanceId(), clientId(), clientHost());
    }

    boolean isStatic() {
        return instanceId != null;
    }

    /** Its metadata for the protocol; empty if it does not support the protocol. */
    ByteBuffer metadataFor(@Nullable String protocol) {
        for (Protocol candidate : protocols) {
            if (candidate.name().equals(protocol)) {
                return candidate.metadata();
            }
        }
        return EMPTY_BYTES;
    }

    void assign(ByteBuffer assignment) {
        this.assignment = assignment;
    }

    void update(int rebalanceTimeoutMs, int sessionTimeoutMs, List<Protocol> protocols) {
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = protocols;
    }
}
