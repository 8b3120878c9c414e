package io.odradek.http.registry;

import static io.odradek.common.http.Operation.READ;

import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.server.Exchange;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaRequest;
import java.util.List;
import java.util.function.Supplier;

/**
 * Withholds why a request's schema is invalid or incompatible if the caller may not read a schema that it, or a version
 * that it is compared with, refers to. The reasons quote the names and types of referenced schemas.
 */
public record ReasonFilter(SchemaRegistry registry, Exchange exchange, String subject, SchemaRequest request) {
    private static final String WITHHELD =
            "The reasons are withheld, because they may quote a referenced subject that you are not authorized to read.";

    /** Runs a call that parses or compares the request's schema, and filters the message of its exception. */
    public <T> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (RegistryException e) {
            // A blank text stands for the latest version.
            if (e.error() == RegistryError.INVALID_SCHEMA
                    && !mayReadReferences(request.content().text().isBlank())) {
                throw new RegistryException(e.error(), "Invalid schema. " + WITHHELD);
            }
            if (e.error() == RegistryError.INCOMPATIBLE_SCHEMA && !mayReadReferences(true)) {
                throw new RegistryException(
                        e.error(), "The schema is incompatible with an earlier schema. " + WITHHELD);
            }
            throw e;
        }
    }

    List<String> incompatibilities(Supplier<List<String>> check) {
        List<String> reasons = call(check);
        return reasons.isEmpty() || mayReadReferences(true) ? reasons : List.of(WITHHELD);
    }

    private boolean mayReadReferences(boolean withStored) {
        return registry.referencedSubjects(subject, request, withStored).stream()
                .allMatch(target -> exchange.isVisible(Permission.onSubject(READ, target))
                        || exchange.isVisible(new Permission(READ, ResourceType.REFERENCED_SUBJECT, target)));
    }
}
