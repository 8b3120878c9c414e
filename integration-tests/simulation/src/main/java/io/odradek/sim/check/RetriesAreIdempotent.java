package io.odradek.sim.check;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.ElectLeadersResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a retry of a forwarded request that took effect gets the original response, from whichever controller is
 * active. A request that had no effect may be evaluated again.
 */
public final class RetriesAreIdempotent implements ClusterChecker {
    private static final int RESPONSES_MAX = 2000;

    private final Map<Uuid, Response> responses = new HashMap<>();

    @Override
    public void onForwardResponse(int host, ForwardRequest request, ForwardResponse forwardResponse) {
        @Nullable ApiKey api = ApiKey.forId(request.getApiKey());
        if (!request.hasRequestId() || forwardResponse.hasNotController() || forwardResponse.getErrorCode() != 0) {
            return;
        }
        Response response = Frames.readResponseBody(
                new WireReader(forwardResponse.getBody().asReadOnlyByteBuffer()), Objects.requireNonNull(api), (short)
                        request.getApiVersion());
        @Nullable Response first = responses.get(request.getRequestId());
        if (first != null && !first.equals(response)) {
            throw new Violation(
                    RetriesAreIdempotent.class,
                    "controller %d responded with %s to a retry whose original response was %s"
                            .formatted(host, response, first));
        }
        if (hasEffect(response)) {
            if (responses.size() >= RESPONSES_MAX) {
                responses.clear();
            }
            responses.put(request.getRequestId(), response);
        }
    }

    /** True only for responses that certainly report a change. */
    private static boolean hasEffect(Response response) {
        return switch (response) {
            case CreateTopicsResponse created -> created.topics().stream().anyMatch(t -> t.errorCode() == 0);
            case DeleteTopicsResponse deleted -> deleted.responses().stream().anyMatch(t -> t.errorCode() == 0);
            case ElectLeadersResponse elected ->
                elected.replicaElectionResults().stream()
                        .flatMap(t -> t.partitionResult().stream())
                        .anyMatch(p -> p.errorCode() == 0);
            default -> false;
        };
    }
}
