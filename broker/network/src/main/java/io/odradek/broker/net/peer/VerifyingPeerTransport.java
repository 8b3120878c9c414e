package io.odradek.broker.net.peer;

import io.odradek.broker.tls.TlsConnector;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.OutFrame.Identity;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks who answers at a broker's address. With a stale name it may be another node, and a connection to that would outlast the name.
 * The check (KIP-1242) precedes the caller's requests without delaying them, and a wrong node's responses never reach the caller.
 */
public record VerifyingPeerTransport(PeerTransport delegate, String clusterId) implements PeerTransport {
    private static final short VERSION = 5;

    @Override
    public PeerLink connect(String host, int port, Shard shard, PeerLink.Events events) {
        return delegate.connect(host, port, shard, events);
    }

    @Override
    public PeerLink connectToBroker(int brokerId, String host, int port, Shard shard, PeerLink.Events events) {
        Request check = ApiVersionsRequest.builder()
                .clientSoftwareName("odradek-broker")
                .clientSoftwareVersion("unknown")
                .clusterId(clusterId)
                .nodeId(brokerId)
                .build();
        var verifier = new Verifier(check, "another node answers at " + host + ":" + port, events);
        PeerLink link = delegate.connect(host, port, shard, verifier);
        verifier.link = link;
        return link;
    }

    @Override
    public PeerTransport as(Identity identity) {
        return new VerifyingPeerTransport(delegate.as(identity), clusterId);
    }

    @Override
    public PeerTransport toOtherCluster(String clientId, @Nullable TlsConnector tls) {
        return delegate.toOtherCluster(clientId, tls);
    }

    private static final class Verifier implements PeerLink.Events {
        private final Request check;
        private final String mismatch;
        private final PeerLink.Events events;
        private @Nullable PeerLink link;
        private boolean verified;

        Verifier(Request check, String mismatch, PeerLink.Events events) {
            this.check = check;
            this.mismatch = mismatch;
            this.events = events;
        }

        @Override
        public void connected() {
            Objects.requireNonNull(link).send(check, VERSION);
            events.connected();
        }

        @Override
        public void response(Response response) {
            if (verified) {
                events.response(response);
            } else if (((ApiVersionsResponse) response).errorCode() == ErrorCode.REBOOTSTRAP_REQUIRED.code()) {
                Objects.requireNonNull(link).close();
                events.closed(mismatch);
            } else {
                verified = true;
            }
        }

        @Override
        public void closed(String reason) {
            events.closed(reason);
        }
    }
}
