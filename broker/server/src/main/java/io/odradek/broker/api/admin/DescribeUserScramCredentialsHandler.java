package io.odradek.broker.api.admin;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeUserScramCredentialsRequest;
import io.odradek.wire.message.DescribeUserScramCredentialsRequest.UserName;
import io.odradek.wire.message.DescribeUserScramCredentialsResponse;
import io.odradek.wire.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.odradek.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeUserScramCredentials (KIP-554): returns each user's SCRAM mechanisms and iteration counts, never the
 * keys.
 */
record DescribeUserScramCredentialsHandler(MetadataView metadata)
        implements ApiHandler<DescribeUserScramCredentialsRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public void handle(RequestContext context, DescribeUserScramCredentialsRequest request, Responder responder) {
        Map<String, Map<Integer, Integer>> known = new TreeMap<>();
        for (Map.Entry<ScramUser, ScramCredential> entry :
                metadata.current().access().credentials().entrySet()) {
            known.computeIfAbsent(entry.getKey().user(), _ -> new TreeMap<>())
                    .put(entry.getKey().mechanism(), entry.getValue().iterations());
        }
        @Nullable List<UserName> requested = request.users();
        Map<String, Integer> occurrences = new LinkedHashMap<>();
        if (requested == null || requested.isEmpty()) {
            new TreeSet<>(known.keySet()).forEach(user -> occurrences.put(user, 1));
        } else {
            requested.forEach(user -> occurrences.merge(user.name(), 1, Integer::sum));
        }
        List<DescribeUserScramCredentialsResult> results = new ArrayList<>();
        occurrences.forEach((user, count) -> results.add(result(user, count, known.get(user))));
        responder.reply(
                DescribeUserScramCredentialsResponse.builder().results(results).build());
    }

    private static DescribeUserScramCredentialsResult result(
            String user, int occurrences, @Nullable Map<Integer, Integer> credentials) {
        if (occurrences > 1) {
            return failed(user, ErrorCode.DUPLICATE_RESOURCE, "User '%s' appears more than once in the request.");
        }
        if (credentials == null) {
            return failed(user, ErrorCode.RESOURCE_NOT_FOUND, "User '%s' has no SCRAM credentials.");
        }
        List<CredentialInfo> infos = new ArrayList<>();
        credentials.forEach(
                (mechanism, iterations) -> infos.add(new CredentialInfo(mechanism.byteValue(), iterations)));
        return new DescribeUserScramCredentialsResult(user, (short) 0, null, infos);
    }

    private static DescribeUserScramCredentialsResult failed(String user, ErrorCode error, String message) {
        return new DescribeUserScramCredentialsResult(user, error.code(), message.replace("%s", user), List.of());
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeUserScramCredentialsRequest request, ErrorCode error, String message) {
        @Nullable List<UserName> requested = request.users();
        return Optional.of(DescribeUserScramCredentialsResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .results(
                        requested == null
                                ? List.of()
                                : requested.stream()
                                        .map(user -> failed(user.name(), error, message))
                                        .toList())
                .build());
    }
}
