package io.odradek.broker.app;

import io.odradek.broker.app.security.NodeTls;
import io.odradek.broker.app.startup.StartupException;
import io.odradek.broker.metadata.GrpcControlTransport;
import io.odradek.config.HostPort;
import io.odradek.config.Listener;
import io.odradek.config.NodeKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.QuorumConfig;
import io.odradek.log.dir.InitialVoters;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.runtime.InProcessControl;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What this node knows about the controller quorum at startup.
 *
 * <p>The quorum is static if {@code controller.quorum.voters} is set and the metadata directory was not formatted with
 * initial voters. Otherwise it is dynamic (KIP-853), and the metadata log holds the current voters.
 *
 * @param voters the static voters, or those that the directory was formatted with
 * @param addresses the addresses at which to look for a controller
 */
record QuorumBootstrap(boolean dynamic, List<QuorumConfig.Member> voters, List<HostPort> addresses) {

    static QuorumBootstrap of(Disk disk, NodeTopology plan) throws StartupException {
        if (!plan.controller()) {
            return new QuorumBootstrap(plan.voters().isEmpty(), staticVoters(plan), configured(plan));
        }
        Optional<InitialVoters> formatted;
        try {
            formatted = InitialVoters.read(disk, plan.metadataDir());
        } catch (IOException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        if (formatted.isEmpty() && !plan.voters().isEmpty()) {
            return new QuorumBootstrap(false, staticVoters(plan), configured(plan));
        }
        List<QuorumConfig.Member> initial = formatted.stream()
                .flatMap(initialVoters -> initialVoters.voters().stream())
                .map(v -> new QuorumConfig.Member(v.id(), v.directoryId(), v.host(), v.port()))
                .toList();
        return new QuorumBootstrap(true, initial, dynamicAddresses(plan, initial));
    }

    private static List<QuorumConfig.Member> staticVoters(NodeTopology plan) {
        return plan.voters().stream()
                .map(v -> new QuorumConfig.Member(
                        v.id(), v.address().host(), v.address().port()))
                .toList();
    }

    private static List<HostPort> configured(NodeTopology plan) {
        Set<HostPort> addresses = new LinkedHashSet<>(plan.bootstrap());
        plan.voters().forEach(v -> addresses.add(v.address()));
        return List.copyOf(addresses);
    }

    /** Lists the local controller first: it knows the leader, whether it is a voter or an observer. */
    private static List<HostPort> dynamicAddresses(NodeTopology plan, List<QuorumConfig.Member> initial) {
        Set<HostPort> addresses = new LinkedHashSet<>();
        plan.controllerListener()
                .map(Listener::address)
                .ifPresent(own -> addresses.add(own.isWildcard() ? new HostPort("localhost", own.port()) : own));
        addresses.addAll(configured(plan));
        initial.forEach(v -> addresses.add(new HostPort(v.host(), v.port())));
        return List.copyOf(addresses);
    }

    /** The Raft configuration for this node's controller. */
    QuorumConfig config(NodeTopology plan, UUID directoryId, boolean autoJoin) {
        HostPort own = plan.controllerAddress().orElseThrow();
        String listener = plan.controllerListener().orElseThrow().name();
        if (!dynamic) {
            return QuorumConfig.staticQuorum(plan.nodeId(), voters, listener);
        }
        return QuorumConfig.dynamic(
                directoryId,
                voters,
                configured(plan).stream()
                        .map(a -> new HostPort(a.host(), a.port()))
                        .toList(),
                new HostPort(own.host(), own.port()),
                listener,
                autoJoin);
    }

    /** The index of the address to try first: that of the local controller, if there is one. */
    int firstAddressIndex(NodeTopology plan) {
        if (plan.controller() && dynamic) {
            return 0;
        }
        for (QuorumConfig.Member voter : voters) {
            if (voter.id() == plan.nodeId()) {
                return addresses.indexOf(new HostPort(voter.host(), voter.port()));
            }
        }
        return Math.floorMod(plan.nodeId(), addresses.size());
    }

    /** Creates a transport to the active controller that delivers responses on {@code shard}. */
    GrpcControlTransport connect(Shard shard, BrokerConfig config, NodeTopology plan, NodeTls nodeTls) {
        return new GrpcControlTransport(
                shard,
                addresses(),
                firstAddressIndex(plan),
                config.get(NodeKeys.QUORUM_REQUEST_TIMEOUT_MS),
                config.get(NodeKeys.QUORUM_BACKOFF_MS),
                nodeTls.controllers().channelCredentials());
    }

    /** Creates a transport to a controller in this JVM. */
    GrpcControlTransport connect(Shard shard, BrokerConfig config, InProcessControl control) {
        GrpcControlTransport.Connector connector = _ -> control.connect();
        return new GrpcControlTransport(
                shard,
                addresses(),
                0,
                config.get(NodeKeys.QUORUM_REQUEST_TIMEOUT_MS),
                config.get(NodeKeys.QUORUM_BACKOFF_MS),
                connector);
    }
}
