package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.RemoveAclRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Derives the events of quotas, SCRAM credentials, ACLs and delegation tokens. No event has a salt or a key. */
record AccessEvents(BatchEvents batch) {
    // Kafka's names, indexed by its codes.
    private static final List<String> RESOURCE_TYPES =
            List.of("UNKNOWN", "ANY", "TOPIC", "GROUP", "CLUSTER", "TRANSACTIONAL_ID", "DELEGATION_TOKEN", "USER");
    private static final List<String> PATTERN_TYPES = List.of("UNKNOWN", "ANY", "MATCH", "LITERAL", "PREFIXED");
    private static final List<String> PERMISSIONS = List.of("UNKNOWN", "ANY", "DENY", "ALLOW");
    private static final List<String> MECHANISMS = List.of("UNKNOWN", "SCRAM-SHA-256", "SCRAM-SHA-512");
    private static final List<String> OPERATIONS = List.of(
            "UNKNOWN",
            "ANY",
            "ALL",
            "READ",
            "WRITE",
            "CREATE",
            "DELETE",
            "ALTER",
            "DESCRIBE",
            "CLUSTER_ACTION",
            "DESCRIBE_CONFIGS",
            "ALTER_CONFIGS",
            "IDEMPOTENT_WRITE",
            "CREATE_TOKENS",
            "DESCRIBE_TOKENS",
            "TWO_PHASE_COMMIT");

    void quota(ClientQuotaRecord record) {
        Map<String, String> parts = new HashMap<>();
        record.getEntityList().forEach(part -> parts.put(part.getType(), part.getName()));
        QuotaEntity entity = new QuotaEntity(parts);
        @Nullable Map<String, Double> values = batch.before().access().quotas().get(entity);
        @Nullable Double old = values == null ? null : values.get(record.getKey());
        @Nullable Double now = record.hasValue() ? record.getValue() : null;
        if (!Objects.equals(old, now)) {
            batch.add(event(EventKind.QUOTA_CHANGED)
                    .change(describe(entity, record.getKey(), old), describe(entity, record.getKey(), now))
                    .showsConfig());
        }
    }

    void scram(ScramRecord record) {
        ScramUser user = new ScramUser(record.getUser(), record.getMechanism());
        String old = describe(user, batch.before().access().credentials().get(user));
        String now = describe(user, batch.after().access().credentials().get(user));
        batch.add(event(now.isEmpty() ? EventKind.SCRAM_CREDENTIAL_DELETED : EventKind.SCRAM_CREDENTIAL_SET)
                .change(old, now));
    }

    void aclCreated(AclRecord record) {
        @Nullable Acl acl = batch.after().access().acls().get(Uuids.fromProto(record.getId()));
        if (acl != null) {
            batch.add(event(EventKind.ACL_CREATED).change("", describe(acl)));
        }
    }

    void aclDeleted(RemoveAclRecord record) {
        @Nullable Acl acl = batch.before().access().acls().get(Uuids.fromProto(record.getId()));
        if (acl != null) {
            batch.add(event(EventKind.ACL_DELETED).change(describe(acl), ""));
        }
    }

    void token(String id) {
        String old = describe(id, batch.before().access().tokens().get(id));
        String now = describe(id, batch.after().access().tokens().get(id));
        if (old.equals(now)) {
            return;
        }
        EventKind kind = now.isEmpty() ? EventKind.TOKEN_DELETED : EventKind.TOKEN_CHANGED;
        batch.add(event(old.isEmpty() ? EventKind.TOKEN_CREATED : kind).change(old, now));
    }

    private HistoryEvent.Builder event(EventKind kind) {
        return batch.event(kind, HistorySubject.CLUSTER);
    }

    private static String describe(QuotaEntity entity, String key, @Nullable Double value) {
        String owner = entity.sorted().entrySet().stream()
                .map(part -> part.getKey() + " "
                        + (part.getValue().equals(AccessImage.DEFAULT_NAME) ? "<default>" : part.getValue()))
                .collect(Collectors.joining(", "));
        return key + "=" + (value == null ? "(none)" : number(value)) + " for " + owner;
    }

    private static String number(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : Double.toString(value);
    }

    private static String describe(ScramUser user, @Nullable ScramCredential credential) {
        return credential == null
                ? ""
                : "user " + user.user() + " (" + name(MECHANISMS, user.mechanism()) + ", " + credential.iterations()
                        + " iterations)";
    }

    private static String describe(Acl acl) {
        return name(PERMISSIONS, acl.permission()) + " " + name(OPERATIONS, acl.operation()) + " for "
                + acl.principal() + " from " + acl.host() + " on " + name(RESOURCE_TYPES, acl.resourceType()) + ":"
                + name(PATTERN_TYPES, acl.patternType()) + ":" + acl.resourceName();
    }

    private static String describe(String id, @Nullable DelegationToken token) {
        return token == null
                ? ""
                : id + " (owner " + token.owner() + ", expires " + Instant.ofEpochMilli(token.expiryMs()) + ")";
    }

    private static String name(List<String> names, int code) {
        return code >= 0 && code < names.size() ? names.get(code) : Integer.toString(code);
    }
}
