package io.odradek.http.registry;

import static io.odradek.common.http.Operation.READ;

import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SubjectVersion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a caller read a version that one of its readable schemas refers to, directly or not, because a deserializer needs
 * it. Whoever registered the referring schema had READ on that version.
 */
record ReferenceAccess(SchemaRegistry registry) {
    /** Bounds the work that a caller without any permission can cause. */
    private static final int MAX_SEARCHED_VERSIONS = 100;

    Access.Required readVersion() {
        return RegistryAccess.requires(READ).or(this::asReference);
    }

    private Optional<Permission> asReference(Exchange exchange) {
        QualifiedSubject subject = RequestScope.subject(exchange);
        String version = exchange.path("version");
        return version.matches("[1-9]\\d{0,8}")
                        && hasReadableReferrer(exchange, new SubjectVersion(subject, Integer.parseInt(version)))
                ? Optional.of(new Permission(READ, ResourceType.REFERENCED_SUBJECT, subject.toString()))
                : Optional.empty();
    }

    private boolean hasReadableReferrer(Exchange exchange, SubjectVersion start) {
        Set<SubjectVersion> seen = new HashSet<>();
        Deque<SubjectVersion> pending = new ArrayDeque<>(List.of(start));
        for (int searched = 0; searched < MAX_SEARCHED_VERSIONS && !pending.isEmpty(); searched++) {
            List<RegisteredSchema> referrers = referrers(pending.remove());
            List<Permission> reads = referrers.stream()
                    .map(referrer -> RegistryAccess.permission(READ, referrer.subject()))
                    .distinct()
                    .toList();
            if (exchange.areVisible(reads).contains(true)) {
                return true;
            }
            referrers.stream()
                    .map(RegisteredSchema::subjectVersion)
                    .filter(seen::add)
                    .forEach(pending::add);
        }
        return false;
    }

    /** An unknown version is denied like any other, but an outage must not look like a denial. */
    private List<RegisteredSchema> referrers(SubjectVersion target) {
        try {
            // Old records still name a soft-deleted schema.
            return registry.referencedBy(target.subject().toString(), target.version(), DeletedFilter.ALL);
        } catch (RegistryException e) {
            if (RegistryRoute.isOutage(e)) {
                throw new HttpError(e.error().code(), String.valueOf(e.getMessage()));
            }
            return List.of();
        }
    }
}
