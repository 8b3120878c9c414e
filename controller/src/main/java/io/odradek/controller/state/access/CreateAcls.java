package io.odradek.controller.state.access;

import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.ItemRejectedException;
import io.odradek.wire.api.CidrBlock;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The controller command that creates ACLs, each independently (KIP-140, KIP-290). Creating an existing ACL is a no-op.
 */
public record CreateAcls(List<Acl> acls) {
    /** Per request, because all its records go into one batch. */
    static final int CHANGES_MAX = 10_000;

    /** 4.4-IV1 (KIP-1276). */
    private static final int CIDR_METADATA_VERSION = 32;

    private static final int CLUSTER = 4;
    private static final String CLUSTER_NAME = "kafka-cluster";
    private static final int STRING_MAX = Short.MAX_VALUE;

    /** The results are in request order. */
    public Decision<List<ApiError>> decide(CommandContext context) {
        if (acls.size() > CHANGES_MAX) {
            var tooMany = new ApiError(
                    ErrorCode.INVALID_REQUEST,
                    "The request has %d ACLs; the maximum is %d.".formatted(acls.size(), CHANGES_MAX));
            return Decision.reply(acls.stream().map(_ -> tooMany).toList());
        }
        Set<Acl> existing = new HashSet<>(context.image().access().acls().values());
        List<ApiError> results = new ArrayList<>();
        List<MetadataRecord> records = new ArrayList<>();
        for (Acl acl : acls) {
            try {
                validate(acl);
                if (CidrBlock.isRange(acl.host())) {
                    validateRange(acl.host(), context.image().features().getOrDefault("metadata.version", 0));
                }
                if (existing.add(acl)) {
                    records.add(AccessRecords.acl(id(context.random()), acl));
                }
                results.add(ApiError.NONE);
            } catch (ItemRejectedException rejection) {
                results.add(rejection.error());
            }
        }
        return Decision.of(records, results);
    }

    private static void validate(Acl acl) throws ItemRejectedException {
        requireConcrete("resource type", acl.resourceType(), 2, AclFilter.RESOURCE_TYPE_MAX);
        requireConcrete("pattern type", acl.patternType(), AclFilter.LITERAL, AclFilter.PREFIXED);
        requireConcrete("operation", acl.operation(), 2, AclFilter.OPERATION_MAX);
        requireConcrete("permission type", acl.permission(), 2, AclFilter.PERMISSION_MAX);
        if (acl.resourceName().isEmpty()) {
            throw invalid("An ACL's resource name must not be empty.");
        }
        if (acl.resourceType() == CLUSTER && !acl.resourceName().equals(CLUSTER_NAME)) {
            throw invalid("The only valid name for the CLUSTER resource is %s, not '%s'."
                    .formatted(CLUSTER_NAME, acl.resourceName()));
        }
        if (acl.principal().indexOf(':') < 1) {
            throw invalid(
                    "The principal '%s' is not of the form TYPE:NAME, such as User:anna.".formatted(acl.principal()));
        }
        if (acl.host().isEmpty()) {
            throw invalid("An ACL's host must not be empty; * stands for all.");
        }
        if (acl.resourceName().length() + acl.principal().length() + acl.host().length() > STRING_MAX) {
            throw invalid("The ACL's resource name, principal and host are too long.");
        }
    }

    private static void validateRange(String host, int metadataVersion) throws ItemRejectedException {
        if (metadataVersion < CIDR_METADATA_VERSION) {
            throw new ItemRejectedException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "An address range as the host of an ACL needs metadata.version 4.4-IV1 or higher. Raise it with kafka-features.sh.");
        }
        try {
            var _ = CidrBlock.parse(host);
        } catch (IllegalArgumentException e) {
            throw invalid("Invalid CIDR notation '%s': %s".formatted(ConfigKey.displayValue(host), e.getMessage()));
        }
    }

    private static void requireConcrete(String what, int code, int min, int max) throws ItemRejectedException {
        if (code < min || code > max) {
            throw invalid("Invalid %s %d for an ACL.".formatted(what, code));
        }
    }

    private static UUID id(RandomGenerator random) {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private static ItemRejectedException invalid(String message) {
        return new ItemRejectedException(ErrorCode.INVALID_REQUEST, message);
    }
}
