package io.odradek.broker.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AdmittedPeerTest {

    @Test
    void aPeerThatActedAsManyNodesIsCheckedForEachAndClosedWhenItMayActAsOnlyOne() {
        Set<Integer> allowed = new HashSet<>(IntStream.range(-1, 30).boxed().toList());
        var admission = new ControllerAdmission() {
            @Override
            public boolean allowsPlaintext() {
                return true;
            }

            @Override
            public Optional<String> denialReason(PeerIdentity peer, int node) {
                return allowed.contains(node) ? Optional.empty() : Optional.of("denied");
            }
        };
        var channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        var peer = AdmittedPeer.watch(channel, admission, new PeerIdentity.Authenticated("User:node", "127.0.0.1"));
        IntStream.range(-1, 30).forEach(node -> assertEquals(Optional.empty(), peer.flaw(node)));
        assertEquals(Optional.of("denied"), peer.flaw(30));

        allowed.retainAll(Set.of(-1, 0));
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertFalse(channel.isOpen());
    }
}
