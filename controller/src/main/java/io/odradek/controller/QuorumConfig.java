package io.odradek.controller;

import io.odradek.config.HostPort;
import io.odradek.controller.server.RaftPeerInfo;
import io.odradek.raft.RaftConfig;
import io.odradek.raft.RaftStatus;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The metadata quorum's configuration and this controller's identity in it.
 *
 * @param kind static ({@code controller.quorum.voters}) or dynamic (KIP-853)
 * @param directoryId id of the metadata directory; ignored in a static quorum
 * @param voters all voters of a static quorum; for a dynamic quorum the initial voters that the directory was
 *     formatted with, or none if it was formatted to join an existing quorum
 * @param bootstrap controllers through which to discover the quorum while the log has no voter set
 * @param advertised this controller's advertised address
 * @param listenerName the controller listener's name, as shown in voter endpoints
 * @param autoJoin whether to become a voter automatically: {@code controller.quorum.auto.join.enable} (KIP-1186)
 */
public record QuorumConfig(
        RaftConfig.Quorum kind,
        UUID directoryId,
        List<RaftStatus.Voter> voters,
        List<HostPort> bootstrap,
        HostPort advertised,
        String listenerName,
        boolean autoJoin) {

    public QuorumConfig {
        voters = List.copyOf(voters);
        bootstrap = List.copyOf(bootstrap);
    }

    /** A voter and its endpoint. */
    public record Member(int id, UUID directoryId, String host, int port) {
        /** The directory id of a voter that is identified by node id only. */
        public static final UUID ANY_DIRECTORY = RaftStatus.Voter.NO_DIRECTORY;

        /** A voter that is identified by node id only. */
        public Member(int id, String host, int port) {
            this(id, ANY_DIRECTORY, host, port);
        }

        private RaftStatus.Voter voter() {
            return new RaftStatus.Voter(id, directoryId, host, port);
        }
    }

    /** A static quorum, whose voters are identified by node id. */
    public static QuorumConfig staticQuorum(int nodeId, List<Member> voters, String listenerName) {
        Member self = voters.stream()
                .filter(v -> v.id() == nodeId)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        ("Node %d has the role controller but is not in controller.quorum.voters (%s): add"
                                        + " it there or remove the role.")
                                .formatted(nodeId, voters)));
        return new QuorumConfig(
                RaftConfig.Quorum.STATIC,
                Member.ANY_DIRECTORY,
                voters.stream().map(Member::voter).toList(),
                List.of(),
                new HostPort(self.host(), self.port()),
                listenerName,
                false);
    }

    /** A dynamic quorum; the {@code initial} voters apply until the log has a voter set. */
    public static QuorumConfig dynamic(
            UUID directoryId,
            List<Member> initial,
            List<HostPort> bootstrap,
            HostPort advertised,
            String listenerName,
            boolean autoJoin) {
        return new QuorumConfig(
                RaftConfig.Quorum.DYNAMIC,
                directoryId,
                initial.stream().map(Member::voter).toList(),
                bootstrap,
                advertised,
                listenerName,
                autoJoin);
    }

    /** The identity that this controller advertises to its peers; empty in a static quorum. */
    Optional<RaftPeerInfo> self() {
        return dynamic() ? Optional.of(new RaftPeerInfo(directoryId, advertised, autoJoin)) : Optional.empty();
    }

    public boolean dynamic() {
        return kind == RaftConfig.Quorum.DYNAMIC;
    }
}
