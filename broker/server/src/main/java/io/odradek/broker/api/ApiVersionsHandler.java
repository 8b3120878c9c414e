package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.controller.image.TieringImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.ApiVersionsResponse.ApiVersion;
import io.odradek.wire.message.ApiVersionsResponse.FinalizedFeatureKey;
import io.odradek.wire.message.ApiVersionsResponse.SupportedFeatureKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles ApiVersions: returns the APIs and versions that this broker supports, and the cluster's features. */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequest> {
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?");

    private final MetadataView metadata;
    private final String clusterId;
    private final int nodeId;
    private final List<ApiHandler<?>> served;
    private final List<ApiVersion> versions;

    /**
     * @param others all other handlers of the same listener
     */
    public ApiVersionsHandler(
            MetadataView metadata, String clusterId, int nodeId, Collection<? extends ApiHandler<?>> others) {
        this.metadata = metadata;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.served = new HandlerRegistry(
                        Stream.concat(others.stream(), Stream.of(this)).toList())
                .all();
        this.versions = served.stream().map(ApiVersionsHandler::versions).toList();
    }

    private List<ApiVersion> advertisedVersions() {
        List<ApiVersion> advertised = new ArrayList<>(served.size());
        for (int i = 0; i < served.size(); i++) {
            if (served.get(i).isAdvertised()) {
                advertised.add(versions.get(i));
            }
        }
        return advertised;
    }

    private static ApiVersion versions(ApiHandler<?> handler) {
        return new ApiVersion(handler.key().id(), handler.minVersion(), handler.maxVersion());
    }

    @Override
    public ApiKey key() {
        return ApiKey.API_VERSIONS;
    }

    @Override
    public void handle(RequestContext context, ApiVersionsRequest request, Responder responder) {
        if (context.apiVersion() >= 3
                && !(SOFTWARE.matcher(request.clientSoftwareName()).matches()
                        && SOFTWARE.matcher(request.clientSoftwareVersion()).matches())) {
            responder.reply(error(ErrorCode.INVALID_REQUEST));
        } else if (isMisrouted(request)) {
            responder.reply(error(ErrorCode.REBOOTSTRAP_REQUIRED));
        } else {
            responder.reply(response(context.apiVersion()));
        }
    }

    /** Whether the client expected to reach a different node or cluster (KIP-1242). */
    private boolean isMisrouted(ApiVersionsRequest request) {
        @Nullable String expected = request.clusterId();
        return (expected != null && !expected.equals(clusterId))
                || (request.nodeId() >= 0 && request.nodeId() != nodeId);
    }

    private ApiVersionsResponse response(short version) {
        ClusterImage image = metadata.current();
        return ApiVersionsResponse.builder()
                .apiKeys(advertisedVersions())
                .supportedFeatures(SupportedFeatures.of(image).stream()
                        .map(f -> new SupportedFeatureKey(
                                f.name(),
                                // Older clients reject 0 (KAFKA-17011).
                                version < 4 ? (short) Math.max(1, f.min()) : f.min(),
                                f.max()))
                        .toList())
                .finalizedFeaturesEpoch(image.offset())
                .finalizedFeatures(image.features().entrySet().stream()
                        .filter(e -> FeatureLevels.SUPPORTED.containsKey(e.getKey()))
                        .map(e -> new FinalizedFeatureKey(
                                e.getKey(),
                                e.getValue().shortValue(),
                                e.getValue().shortValue()))
                        .toList())
                .build();
    }

    private static ApiVersionsResponse error(ErrorCode error) {
        return ApiVersionsResponse.builder().errorCode(error.code()).build();
    }

    @Override
    public Optional<Response> unsupportedVersion() {
        return Optional.of(ApiVersionsResponse.builder()
                .errorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(versions(this)))
                .build());
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, ApiVersionsRequest request, ErrorCode error, String message) {
        return Optional.of(error(error));
    }

    /** {@link FeatureLevels#SUPPORTED} in the form that ApiVersions returns. */
    static final class SupportedFeatures {
        private SupportedFeatures() {}

        record Range(String name, short min, short max) {}

        private static final List<Range> ALL = FeatureLevels.SUPPORTED.entrySet().stream()
                .map(e -> new Range(e.getKey(), (short) e.getValue().min(), (short)
                        e.getValue().max()))
                .toList();

        /** Tiered storage is listed only while it is on, or some broker has an object store. */
        static List<Range> of(ClusterImage image) {
            boolean tiering = FeatureLevels.hasTieredStorage(image)
                    || !image.tiering().supportingBrokers().isEmpty();
            return ALL.stream()
                    .filter(range -> tiering || !range.name().equals(TieringImage.FEATURE))
                    .toList();
        }
    }
}
