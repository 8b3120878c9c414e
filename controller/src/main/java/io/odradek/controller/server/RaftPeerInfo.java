package io.odradek.controller.server;

import com.google.protobuf.ByteString;
import io.odradek.config.HostPort;
import io.odradek.raft.RaftStatus.Voter;
import io.odradek.wire.control.raft.Sender;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * The identity that a controller of a dynamic quorum sends in the first message of a stream.
 *
 * @param directoryId the id of its metadata directory
 * @param address its advertised address
 * @param autoJoin whether it should become a voter automatically (KIP-1186)
 */
public record RaftPeerInfo(UUID directoryId, HostPort address, boolean autoJoin) {

    Voter asVoter(int id) {
        return new Voter(id, directoryId, address.host(), address.port());
    }

    Sender toProto() {
        return Sender.newBuilder()
                .setDirectoryId(bytes(directoryId))
                .setHost(address.host())
                .setPort(address.port())
                .setWantsVote(autoJoin)
                .build();
    }

    static RaftPeerInfo of(Sender sender) {
        return new RaftPeerInfo(
                uuid(sender.getDirectoryId()), new HostPort(sender.getHost(), sender.getPort()), sender.getWantsVote());
    }

    /** Empty for {@link Voter#NO_DIRECTORY}, which marks a voter that is identified by node id only. */
    static ByteString bytes(UUID directory) {
        if (directory.equals(Voter.NO_DIRECTORY)) {
            return ByteString.EMPTY;
        }
        ByteBuffer bytes = ByteBuffer.allocate(16);
        bytes.putLong(directory.getMostSignificantBits());
        bytes.putLong(directory.getLeastSignificantBits());
        return ByteString.copyFrom(bytes.flip());
    }

    static UUID uuid(ByteString bytes) {
        if (bytes.isEmpty()) {
            return Voter.NO_DIRECTORY;
        }
        if (bytes.size() != 16) {
            throw new IllegalArgumentException("A directory id has 16 bytes, not " + bytes.size() + ".");
        }
        ByteBuffer buffer = bytes.asReadOnlyByteBuffer();
        return new UUID(buffer.getLong(), buffer.getLong());
    }
}
