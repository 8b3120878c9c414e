package io.odradek.testkit.node.fault;

import static java.util.Collections.nCopies;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.CreateAclsResponse.AclCreationResult;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeAclsResponse;
import io.odradek.wire.message.DescribeLogDirsRequest;
import io.odradek.wire.message.DescribeLogDirsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.GetTelemetrySubscriptionsRequest;
import io.odradek.wire.message.GetTelemetrySubscriptionsResponse;
import io.odradek.wire.message.Messages;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.PushTelemetryRequest;
import io.odradek.wire.message.PushTelemetryResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Fails a request with a given error, which is put where clients look for it. Stateless. */
final class ErrorResponses {
    private static final String MESSAGE = "A test has injected this error.";
    private static final short LOG_DIRS_TOP_LEVEL_ERROR_VERSION = 3;
    private static final short METADATA_TOP_LEVEL_ERROR_VERSION = 13;

    /** The errors of a Fetch request as a whole. All others belong to its partitions. */
    private static final Set<ErrorCode> FETCH_SESSION_ERRORS = Set.of(
            ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
            ErrorCode.INVALID_FETCH_SESSION_EPOCH,
            ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);

    private ErrorResponses() {}

    /**
     * Returns the action that fails {@code request}. Empty if its response has no place for the error, for example
     * because errors belong to topics and the request names none.
     */
    static Optional<Runnable> prepare(ClientRequest request, ErrorCode error) {
        if (!request.expectsResponse()) {
            // As in Apache Kafka, a producer with acks=0 learns of an error only from the closed connection.
            return Optional.of(() -> request.responder().close("a test has injected " + error));
        }
        if (request.body() instanceof MetadataRequest metadata) {
            return prepareMetadata(request, metadata, error);
        }
        if (request.body() instanceof DescribeLogDirsRequest
                && request.context().apiVersion() < LOG_DIRS_TOP_LEVEL_ERROR_VERSION) {
            return Optional.of(() -> failEachLogDir(request, error));
        }
        return response(request, error)
                .filter(response -> carriesError(response, request.context().apiVersion()))
                .map(response -> () -> request.responder().reply(response));
    }

    private static Optional<Response> response(ClientRequest request, ErrorCode error) {
        Request body = request.body();
        return switch (body) {
            case FetchRequest _
            when FETCH_SESSION_ERRORS.contains(error) ->
                Optional.of(FetchResponse.builder().errorCode(error.code()).build());
            case GetTelemetrySubscriptionsRequest _ ->
                Optional.of(GetTelemetrySubscriptionsResponse.builder()
                        .errorCode(error.code())
                        .build());
            case PushTelemetryRequest _ -> Optional.of(new PushTelemetryResponse(0, error.code()));
            // Without an authorizer, the handlers of the ACL APIs know only one error.
            case DescribeAclsRequest _ -> Optional.of(new DescribeAclsResponse(0, error.code(), MESSAGE, List.of()));
            case CreateAclsRequest create ->
                Optional.of(new CreateAclsResponse(
                        0, nCopies(create.creations().size(), new AclCreationResult(error.code(), MESSAGE))));
            case DeleteAclsRequest delete ->
                Optional.of(new DeleteAclsResponse(
                        0,
                        nCopies(
                                delete.filters().size(),
                                new DeleteAclsFilterResult(error.code(), MESSAGE, List.of()))));
            default -> request.handler().failure(authenticated(request.context()), body, error, MESSAGE);
        };
    }

    /** The delegation token APIs would give an anonymous client another error. */
    private static RequestContext authenticated(RequestContext context) {
        return new RequestContext(
                context.apiVersion(),
                context.clientId(),
                context.clientHost(),
                context.isAuthenticatedWithoutToken() ? context.principal() : "User:test",
                context.listener(),
                context.shard());
    }

    private static void failEachLogDir(ClientRequest request, ErrorCode error) {
        request.serve(response -> {
            DescribeLogDirsResponse real = (DescribeLogDirsResponse) response;
            request.responder()
                    .reply(real.withResults(real.results().stream()
                            .map(directory -> directory.toBuilder()
                                    .errorCode(error.code())
                                    .topics(List.of())
                                    .build())
                            .toList()));
        });
    }

    /** Looks at what the client would receive, because old versions omit some error fields. */
    private static boolean carriesError(Response response, short version) {
        ByteBuffer bytes = ByteBuffer.allocate(response.size(version));
        response.write(new WireWriter(bytes), version);
        IntStream.Builder codes = IntStream.builder();
        Messages.readResponse(response.apiKey(), new WireReader(bytes.flip()), version)
                .errorCodes(codes);
        return codes.build().anyMatch(code -> code != ErrorCode.NONE.code());
    }

    /** Clients ignore a Metadata response without brokers, so the errors are put into the real response. */
    private static Optional<Runnable> prepareMetadata(
            ClientRequest request, MetadataRequest metadata, ErrorCode error) {
        short version = request.context().apiVersion();
        boolean topLevel = error == ErrorCode.REBOOTSTRAP_REQUIRED;
        boolean hasTopics =
                version == 0 || metadata.topics() == null || !metadata.topics().isEmpty();
        if (topLevel ? version < METADATA_TOP_LEVEL_ERROR_VERSION : !hasTopics) {
            return Optional.empty();
        }
        ClientRequest lookup = request.withBody(
                metadata.toBuilder().allowAutoTopicCreation(false).build());
        return Optional.of(() -> lookup.serve(response -> {
            MetadataResponse real = (MetadataResponse) response;
            request.responder()
                    .reply(real.toBuilder()
                            .errorCode(topLevel || real.topics().isEmpty() ? error.code() : ErrorCode.NONE.code())
                            .topics(real.topics().stream()
                                    .map(topic -> topic.toBuilder()
                                            .errorCode(error.code())
                                            .partitions(List.of())
                                            .build())
                                    .toList())
                            .build());
        }));
    }
}
