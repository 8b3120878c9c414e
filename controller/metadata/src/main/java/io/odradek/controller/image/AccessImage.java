package io.odradek.controller.image;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The security part of the metadata image: client quotas, SCRAM credentials, ACLs and delegation tokens.
 *
 * @param tokens by token id
 */
public record AccessImage(
        PMap<QuotaEntity, PMap<String, Double>> quotas,
        PMap<ScramUser, ScramCredential> credentials,
        PMap<UUID, Acl> acls,
        PMap<String, DelegationToken> tokens) {

    public static final AccessImage EMPTY =
            new AccessImage(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    AccessImage with(PMap<String, DelegationToken> newTokens) {
        return new AccessImage(quotas, credentials, acls, newTokens);
    }

    /**
     * The same ACLs in a new map. Fetch sessions are authorized for one such map, so they are all authorized again, as
     * after a change of the ACLs.
     */
    AccessImage withRenewedAcls() {
        PMap<UUID, Acl> copy =
                acls.plus(Uuids.ZERO, new Acl(0, "", 0, "", "", 0, 0)).minus(Uuids.ZERO);
        return new AccessImage(quotas, credentials, copy, tokens);
    }

    /** Whether the user has a SCRAM credential. */
    public boolean hasUser(String user) {
        return credentials.containsKey(new ScramUser(user, 1)) || credentials.containsKey(new ScramUser(user, 2));
    }

    public @Nullable Double quota(QuotaEntity entity, String key) {
        return quotas.getOrDefault(entity, HashTreePMap.empty()).get(key);
    }

    /** The name of a default quota entity. No user, client id or address has an empty name. */
    public static final String DEFAULT_NAME = "";

    /**
     * The entity that a client quota applies to.
     *
     * @param parts entity names by type ({@code user}, {@code client-id}, {@code ip})
     */
    public record QuotaEntity(Map<String, String> parts) implements Comparable<QuotaEntity> {
        public QuotaEntity {
            parts = Map.copyOf(parts);
        }

        public SortedMap<String, String> sorted() {
            return new TreeMap<>(parts);
        }

        @Override
        public int compareTo(QuotaEntity other) {
            return sorted().toString().compareTo(other.sorted().toString());
        }
    }

    /**
     * Identifies a SCRAM credential.
     *
     * @param mechanism 1 for SCRAM-SHA-256, 2 for SCRAM-SHA-512
     */
    public record ScramUser(String user, int mechanism) {}

    /** What the server stores to verify a password, without the password itself (RFC 5802). */
    public record ScramCredential(ByteString salt, ByteString storedKey, ByteString serverKey, int iterations) {
        /** Omits the salt and keys, which must not be logged. */
        @Override
        public String toString() {
            return "ScramCredential[" + iterations + " iterations]";
        }
    }

    /** An ACL binding, with Kafka's numeric codes. */
    public record Acl(
            int resourceType,
            String resourceName,
            int patternType,
            String principal,
            String host,
            int operation,
            int permission) {}
}
