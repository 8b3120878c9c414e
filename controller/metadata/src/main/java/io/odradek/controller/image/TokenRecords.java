package io.odradek.controller.image;

import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadatalog.DelegationTokenEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;

/** Encodes delegation tokens in the metadata log. */
public final class TokenRecords {
    private TokenRecords() {}

    static AccessImage replay(AccessImage access, DelegationTokenEntry entry) {
        return access.with(
                entry.hasValue()
                        ? access.tokens().plus(entry.getId(), token(entry.getValue()))
                        : access.tokens().minus(entry.getId()));
    }

    private static DelegationToken token(DelegationTokenRecord token) {
        return new DelegationToken(
                Principal.of(token.getOwner()),
                Principal.of(token.getRequester()),
                token.getRenewersList().stream().map(Principal::of).toList(),
                token.getIssuedMs(),
                token.getMaxMs(),
                token.getExpiryMs());
    }

    public static MetadataRecord token(String id, DelegationToken token) {
        DelegationTokenRecord value = DelegationTokenRecord.newBuilder()
                .setOwner(token.owner().toString())
                .setRequester(token.requester().toString())
                .addAllRenewers(
                        token.renewers().stream().map(Principal::toString).toList())
                .setIssuedMs(token.issuedMs())
                .setMaxMs(token.maxMs())
                .setExpiryMs(token.expiryMs())
                .build();
        return record(DelegationTokenEntry.newBuilder().setId(id).setValue(value));
    }

    public static MetadataRecord remove(String id) {
        return record(DelegationTokenEntry.newBuilder().setId(id));
    }

    private static MetadataRecord record(DelegationTokenEntry.Builder entry) {
        return MetadataRecord.newBuilder().setDelegationToken(entry).build();
    }
}
