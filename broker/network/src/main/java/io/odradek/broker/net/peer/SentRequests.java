package io.odradek.broker.net.peer;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.frame.OutFrame.Identity;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requests of a {@link PeerLink} that await their responses. Confined to its event loop. */
public final class SentRequests {
    private record Sent(
            ApiKey key, short version, int correlationId, boolean overtakable, Consumer<Response> receiver) {}

    private final Identity identity;
    private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
    private int nextCorrelationId;

    public SentRequests(Identity identity) {
        this.identity = identity;
    }

    /**
     * Returns the frame to send.
     *
     * @param overtakable whether later requests may be answered first
     */
    public OutFrame add(Request request, short version, boolean overtakable, Consumer<Response> receiver) {
        int id = nextCorrelationId++;
        inFlight.add(new Sent(request.apiKey(), version, id, overtakable, receiver));
        return OutFrame.request(identity, id, request, version, overtakable);
    }

    /**
     * Decodes a response, and passes it to the receiver of its request.
     *
     * @param frame without its length prefix
     * @throws MalformedMessageException also if no request may be answered by it now
     */
    public void deliver(ByteBuffer frame) {
        @Nullable Sent sent = take(frame.getInt(frame.position()));
        if (sent == null) {
            throw new MalformedMessageException("it has an unexpected correlation id");
        }
        WireReader in = new WireReader(frame);
        var _ = Frames.readResponseHeader(in, sent.key, sent.version);
        sent.receiver.accept(Frames.readResponseBody(in, sent.key, sent.version));
    }

    private @Nullable Sent take(int correlationId) {
        for (Iterator<Sent> all = inFlight.iterator(); all.hasNext(); ) {
            Sent sent = all.next();
            if (sent.correlationId == correlationId) {
                all.remove();
                return sent;
            }
            if (!sent.overtakable) {
                break;
            }
        }
        return null;
    }
}
