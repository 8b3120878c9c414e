package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Principal;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.CreateDelegationTokenRequest;
import io.odradek.wire.message.CreateDelegationTokenResponse;
import io.odradek.wire.message.DescribeDelegationTokenRequest;
import io.odradek.wire.message.DescribeDelegationTokenResponse;
import io.odradek.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The permissions required by the delegation token APIs: none for the client's own tokens, and ACLs for those of other
 * users (KIP-373). Who may renew or expire a token is recorded in the token; no ACL changes that.
 */
final class TokenApiGuards {
    private final Supplier<ClusterImage> metadata;

    TokenApiGuards(Supplier<ClusterImage> metadata) {
        this.metadata = metadata;
    }

    List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<CreateDelegationTokenRequest, CreateDelegationTokenResponse>(
                                ApiKey.CREATE_DELEGATION_TOKEN)
                        .requires(TokenApiGuards::owner),
                new ApiGuard<>(ApiKey.RENEW_DELEGATION_TOKEN),
                new ApiGuard<>(ApiKey.EXPIRE_DELEGATION_TOKEN),
                new ApiGuard<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse>(
                                ApiKey.DESCRIBE_DELEGATION_TOKEN)
                        .filtersResponse((_, response, permissions) -> response.withTokens(response.tokens().stream()
                                .filter(token -> isVisible(token, permissions))
                                .toList())));
    }

    private static @Nullable AclAction owner(CreateDelegationTokenRequest request) {
        return Principal.named(request.ownerPrincipalType(), request.ownerPrincipalName())
                .map(owner -> AclOperation.CREATE_TOKENS.user(owner.toString()))
                .orElse(null);
    }

    private boolean isVisible(DescribedDelegationToken described, ClientPermissions permissions) {
        @Nullable DelegationToken token = metadata.get().access().tokens().get(described.tokenId());
        return (token != null && token.isVisibleTo(Principal.of(permissions.principal())))
                || permissions.has(AclOperation.DESCRIBE.token(described.tokenId()))
                || permissions.has(AclOperation.DESCRIBE_TOKENS.user(
                        new Principal(described.principalType(), described.principalName()).toString()));
    }
}
