package io.odradek.broker.rights;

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
 * What delegation tokens need: nothing but to be one's own, or rights for those of somebody else
 * (KIP-373). Who may renew a token, and end it, is written in it; no ACL changes that.
 */
final class TokenGuards {
    private final Supplier<ClusterImage> metadata;

    TokenGuards(Supplier<ClusterImage> metadata) {
        this.metadata = metadata;
    }

    List<Guard<?, ?>> all() {
        return List.of(
                new Guard<CreateDelegationTokenRequest, CreateDelegationTokenResponse>(ApiKey.CREATE_DELEGATION_TOKEN)
                        .needs(TokenGuards::owner),
                new Guard<>(ApiKey.RENEW_DELEGATION_TOKEN),
                new Guard<>(ApiKey.EXPIRE_DELEGATION_TOKEN),
                new Guard<DescribeDelegationTokenRequest, DescribeDelegationTokenResponse>(
                                ApiKey.DESCRIBE_DELEGATION_TOKEN)
                        .shows((_, answer, rights) -> answer.toBuilder()
                                .tokens(answer.tokens().stream()
                                        .filter(token -> isFor(token, rights))
                                        .toList())
                                .build()));
    }

    private static @Nullable Right owner(CreateDelegationTokenRequest request) {
        return Principal.named(request.ownerPrincipalType(), request.ownerPrincipalName())
                .map(owner -> Operation.CREATE_TOKENS.user(owner.toString()))
                .orElse(null);
    }

    private boolean isFor(DescribedDelegationToken shown, Rights rights) {
        @Nullable DelegationToken token = metadata.get().access().tokens().get(shown.tokenId());
        return (token != null && token.concerns(Principal.of(rights.principal())))
                || rights.has(Operation.DESCRIBE.token(shown.tokenId()))
                || rights.has(Operation.DESCRIBE_TOKENS.user(
                        new Principal(shown.principalType(), shown.principalName()).toString()));
    }
}
