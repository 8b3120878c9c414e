package io.odradek.broker.control;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.wire.runtime.ControlPeer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permissions of one connection to the controller listener. Each call is checked when it begins. Streams last for days,
 * so the connection is also closed once it loses a permission that it has used. Thread-safe.
 */
final class AdmittedPeer implements ControlPeer {
    private static final Logger LOG = LoggerFactory.getLogger(AdmittedPeer.class);
    private static final RateLimitedLogger REJECTION_LOG = new RateLimitedLogger(LOG);
    private static final long RECHECK_MS = 250;

    /** "Any node" and two ids: a peer may act as one node or as all, so a second id stands for all further ones. */
    private static final int MAX_TRACKED_IDS = 3;

    private final Channel channel;
    private final ControllerAdmission admission;
    private final PeerIdentity identity;
    private final Set<Integer> granted = new CopyOnWriteArraySet<>();

    private AdmittedPeer(Channel channel, ControllerAdmission admission, PeerIdentity identity) {
        this.channel = channel;
        this.admission = admission;
        this.identity = identity;
    }

    static AdmittedPeer watch(Channel channel, ControllerAdmission admission, PeerIdentity identity) {
        AdmittedPeer peer = new AdmittedPeer(channel, admission, identity);
        Future<?> rechecks = channel.eventLoop()
                .scheduleWithFixedDelay(peer::recheck, RECHECK_MS, RECHECK_MS, TimeUnit.MILLISECONDS);
        var _ = channel.closeFuture().addListener(_ -> rechecks.cancel(false));
        return peer;
    }

    @Override
    public Optional<String> flaw(int node) {
        Optional<String> denial = admission.denialReason(identity, node);
        if (denial.isPresent()) {
            REJECTION_LOG.log(
                    "Rejected a call from {} at the controller listener: {}.", channel.remoteAddress(), denial.get());
        } else if (granted.size() < MAX_TRACKED_IDS) {
            granted.add(node);
        }
        return denial;
    }

    private void recheck() {
        for (int node : granted) {
            Optional<String> denial = admission.denialReason(identity, node);
            if (denial.isPresent()) {
                LOG.warn(
                        "Closing the connection from {} to the controller listener: {}.",
                        channel.remoteAddress(),
                        denial.get());
                granted.clear();
                // From the head of the pipeline: gRPC's handler would wait for the open streams to end.
                var _ = channel.pipeline().firstContext().close();
                return;
            }
        }
    }
}
