package io.odradek.broker.api.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.HandlerCall;
import io.odradek.broker.api.TestImages;
import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.controller.image.TokenRecords;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.CreateDelegationTokenRequest;
import io.odradek.wire.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.odradek.wire.message.CreateDelegationTokenResponse;
import io.odradek.wire.message.DescribeDelegationTokenRequest;
import io.odradek.wire.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import io.odradek.wire.message.DescribeDelegationTokenResponse;
import io.odradek.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DelegationTokenHandlersTest {
    private static final TokenSecret SECRET = TokenSecret.of("a secret").orElseThrow();
    private static final Principal ANNA = Principal.of("User:anna");
    private static final Principal OTTO = Principal.of("User:otto");

    private final ManualShard shard = new ManualShard();
    private final MetadataView view = TestImages.view(TestImages.image(List.of(), List.of())
            .apply(
                    1,
                    1,
                    List.of(
                            TokenRecords.token("a", new DelegationToken(ANNA, ANNA, List.of(OTTO), 1, 3, 2)),
                            TokenRecords.token("b", new DelegationToken(ANNA, OTTO, List.of(), 1, 3, 2)),
                            TokenRecords.token("c", new DelegationToken(ANNA, ANNA, List.of(), 1, 3, 2)))));
    private final FakeTransport transport = new FakeTransport();
    private final ControllerForwarder forwarder = new ControllerForwarder(
            transport, new MetadataOffsetWaiters(shard, view), new RequestIdGenerator(new UUID(7, 7)), 1000);

    private RequestContext context(int version, String principal, boolean byToken) {
        return new RequestContext(
                (short) version,
                "client",
                "127.0.0.1",
                principal,
                byToken,
                "SASL",
                shard,
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                null,
                null);
    }

    @SuppressWarnings("unchecked") // The request is made for the same key.
    private <Q extends Request, R> R send(
            RequestContext context, Q request, Class<R> type, @Nullable TokenSecret secret) {
        ApiHandler<Q> handler = (ApiHandler<Q>) DelegationTokenHandlers.handlers(forwarder, view, secret).stream()
                .filter(one -> one.key() == request.apiKey())
                .findFirst()
                .orElseThrow();
        HandlerCall call = new HandlerCall();
        handler.handle(context, request, call);
        return type.cast(HandlerCall.roundTrip(call.replies.getFirst(), context.apiVersion()));
    }

    private List<String> described(int version, @Nullable List<DescribeDelegationTokenOwner> owners) {
        return send(
                        context(version, "User:anna", false),
                        new DescribeDelegationTokenRequest(owners),
                        DescribeDelegationTokenResponse.class,
                        SECRET)
                .tokens()
                .stream()
                .map(DescribedDelegationToken::tokenId)
                .toList();
    }

    @Test
    void tokensAreFoundByOwnerRequesterOrRenewer() {
        for (int version = 0; version <= ApiKey.DESCRIBE_DELEGATION_TOKEN.latestStableVersion(); version++) {
            assertEquals(List.of("a", "b", "c"), described(version, null));
            assertEquals(List.of(), described(version, List.of()));
            assertEquals(
                    List.of("a", "b"), described(version, List.of(new DescribeDelegationTokenOwner("User", "otto"))));
        }
    }

    @Test
    void anonymousAndTokenAuthenticatedClientsCannotUseTokenApis() {
        for (RequestContext unauthorized :
                List.of(context(3, "User:ANONYMOUS", false), context(3, "User:anna", true))) {
            assertEquals(
                    ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code(),
                    send(
                                    unauthorized,
                                    new DescribeDelegationTokenRequest(null),
                                    DescribeDelegationTokenResponse.class,
                                    SECRET)
                            .errorCode());
            assertEquals(
                    ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code(),
                    send(
                                    unauthorized,
                                    CreateDelegationTokenRequest.builder().build(),
                                    CreateDelegationTokenResponse.class,
                                    SECRET)
                            .errorCode());
        }
        assertEquals(0, transport.forwardResponses.size());
    }

    @Test
    void invalidRequestsAreRejectedWithoutForwarding() {
        assertEquals(
                ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED.code(),
                send(
                                context(3, "User:anna", false),
                                new DescribeDelegationTokenRequest(null),
                                DescribeDelegationTokenResponse.class,
                                null)
                        .errorCode());
        CreateDelegationTokenRequest forGroup = CreateDelegationTokenRequest.builder()
                .ownerPrincipalType("User")
                .ownerPrincipalName("otto")
                .renewers(List.of(new CreatableRenewers("Group", "knitters")))
                .build();
        CreateDelegationTokenResponse rejection =
                send(context(3, "User:anna", false), forGroup, CreateDelegationTokenResponse.class, SECRET);
        assertEquals(ErrorCode.INVALID_PRINCIPAL_TYPE.code(), rejection.errorCode());
        assertEquals("otto", rejection.principalName());
        assertEquals("anna", rejection.tokenRequesterPrincipalName());
        assertEquals(0, transport.forwardResponses.size());
    }
}
