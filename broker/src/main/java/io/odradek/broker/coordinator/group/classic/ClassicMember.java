package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.group.shared.GroupMemory;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One member of a classic group. Its bookkeeping in the group is {@link ClassicGroup}'s. */
public final class ClassicMember {
    static final ByteBuffer EMPTY_BYTES = ByteBuffer.allocate(0).asReadOnlyBuffer();
    private static final long PROTOCOL_BYTES = 192;

    /**
     * One way of assigning that a member can follow.
     *
     * @param metadata opaque but to the members; a copy of our own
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

    /** Has not been in any generation: nobody has told it of its session yet. */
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

    /** The most wanted first. */
    public List<Protocol> protocols() {
        return protocols;
    }

    /** As its leader wrote it; empty while it has none. */
    public ByteBuffer assignment() {
        return assignment;
    }

    static long baseBytes(String memberId) {
        return GroupMemory.MEMBER_BYTES + 2L * memberId.length();
    }

    /** An estimate of the heap that it takes. */
    long heapBytes() {
        long bytes = baseBytes(id) + clientId.length() + assignment.remaining();
        for (Protocol protocol : protocols) {
            bytes += PROTOCOL_BYTES
                    + protocol.name().length()
                    + protocol.metadata().remaining();
        }
        return bytes;
    }

    boolean isStatic() {
        return instanceId != null;
    }

    /** The metadata it gave for the protocol; empty if it does not know it. */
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
