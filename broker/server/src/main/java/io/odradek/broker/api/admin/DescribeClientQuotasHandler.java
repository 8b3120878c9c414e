package io.odradek.broker.api.admin;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeClientQuotasRequest;
import io.odradek.wire.message.DescribeClientQuotasRequest.ComponentData;
import io.odradek.wire.message.DescribeClientQuotasResponse;
import io.odradek.wire.message.DescribeClientQuotasResponse.EntityData;
import io.odradek.wire.message.DescribeClientQuotasResponse.EntryData;
import io.odradek.wire.message.DescribeClientQuotasResponse.ValueData;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Handles DescribeClientQuotas (KIP-546): returns the configured client quotas. */
record DescribeClientQuotasHandler(MetadataView metadata) implements ApiHandler<DescribeClientQuotasRequest> {
    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;
    private static final Set<String> TYPES = Set.of("user", "client-id", "ip");

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public void handle(RequestContext context, DescribeClientQuotasRequest request, Responder responder) {
        @Nullable String problem = problem(request);
        if (problem != null) {
            boolean knownTypes = request.components().stream().allMatch(it -> TYPES.contains(it.entityType()));
            responder.reply(failed(knownTypes ? ErrorCode.INVALID_REQUEST : ErrorCode.UNSUPPORTED_VERSION, problem));
            return;
        }
        List<EntryData> entries = new ArrayList<>();
        new TreeMap<>(metadata.current().access().quotas()).forEach((entity, values) -> {
            if (matches(request, entity)) {
                entries.add(entry(entity, values));
            }
        });
        responder.reply(DescribeClientQuotasResponse.builder().entries(entries).build());
    }

    private static @Nullable String problem(DescribeClientQuotasRequest request) {
        Set<String> seen = new HashSet<>();
        for (ComponentData component : request.components()) {
            if (!TYPES.contains(component.entityType())) {
                return "Unknown quota entity type '" + component.entityType() + "'.";
            }
            if (!seen.add(component.entityType())) {
                return "Entity type " + component.entityType() + " appears more than once in the filter.";
            }
            boolean named = component.match() != null;
            if (component.matchType() < EXACT
                    || component.matchType() > ANY
                    || (component.matchType() == EXACT) != named) {
                return "Invalid filter for entity type %s: match type %d %s a name."
                        .formatted(component.entityType(), component.matchType(), named ? "with" : "without");
            }
        }
        return seen.contains("ip") && seen.size() > 1
                ? "An ip filter cannot be combined with a user or client-id filter."
                : null;
    }

    private static boolean matches(DescribeClientQuotasRequest request, QuotaEntity entity) {
        for (ComponentData component : request.components()) {
            @Nullable String name = entity.parts().get(component.entityType());
            if (name == null) {
                return false;
            }
            boolean matches = switch (component.matchType()) {
                case EXACT -> name.equals(component.match());
                case DEFAULT -> name.equals(AccessImage.DEFAULT_NAME);
                default -> true;
            };
            if (!matches) {
                return false;
            }
        }
        return !request.strict()
                || entity.parts().size() == request.components().size();
    }

    private static EntryData entry(QuotaEntity entity, Map<String, Double> values) {
        List<EntityData> parts = new ArrayList<>();
        entity.sorted()
                .forEach((type, name) ->
                        parts.add(new EntityData(type, name.equals(AccessImage.DEFAULT_NAME) ? null : name)));
        List<ValueData> quotas = new ArrayList<>();
        new TreeMap<>(values).forEach((key, value) -> quotas.add(new ValueData(key, value)));
        return new EntryData(parts, quotas);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeClientQuotasRequest request, ErrorCode error, String message) {
        return Optional.of(failed(error, message));
    }

    private static DescribeClientQuotasResponse failed(ErrorCode error, String message) {
        return DescribeClientQuotasResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .entries(null)
                .build();
    }
}
