package io.odradek.controller.image;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.Base64;
import java.util.Optional;

/**
 * Encodes delegation tokens in the metadata log. They are stored as configs of a nonexistent broker;
 * {@link DelegationTokenRecord} explains why.
 */
public final class TokenRecords {
    private static final String BROKER = "delegation-token/";
    private static final String KEY = "token";

    private TokenRecords() {}

    public static boolean isToken(ConfigRecord record) {
        return record.getResourceType() == ConfigResource.Type.BROKER.code()
                && record.getResourceName().startsWith(BROKER);
    }

    /** @param record one that {@link #isToken} accepts */
    public static String tokenId(ConfigRecord record) {
        return record.getResourceName().substring(BROKER.length());
    }

    static AccessImage replay(AccessImage access, ConfigRecord record) {
        String id = tokenId(record);
        Optional<DelegationToken> token = record.hasValue() ? token(record.getValue()) : Optional.empty();
        return access.with(token.map(valid -> access.tokens().plus(id, valid))
                .orElseGet(() -> access.tokens().minus(id)));
    }

    /** Empty if the value cannot be parsed: the token cannot authenticate, but no node exits because of it. */
    private static Optional<DelegationToken> token(String value) {
        try {
            DelegationTokenRecord token =
                    DelegationTokenRecord.parseFrom(Base64.getDecoder().decode(value));
            return Optional.of(new DelegationToken(
                    Principal.of(token.getOwner()),
                    Principal.of(token.getRequester()),
                    token.getRenewersList().stream().map(Principal::of).toList(),
                    token.getIssuedMs(),
                    token.getMaxMs(),
                    token.getExpiryMs()));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            return Optional.empty();
        }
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
        return record(of(id).setValue(Base64.getEncoder().encodeToString(value.toByteArray())));
    }

    public static MetadataRecord remove(String id) {
        return record(of(id));
    }

    private static ConfigRecord.Builder of(String id) {
        return ConfigRecord.newBuilder()
                .setResourceType(ConfigResource.Type.BROKER.code())
                .setResourceName(BROKER + id)
                .setKey(KEY);
    }

    private static MetadataRecord record(ConfigRecord.Builder config) {
        return MetadataRecord.newBuilder().setConfig(config).build();
    }
}
