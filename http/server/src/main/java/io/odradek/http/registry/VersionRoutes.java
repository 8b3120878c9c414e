package io.odradek.http.registry;

import static io.odradek.common.http.Operation.DELETE;
import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.common.http.Operation.READ;
import static io.odradek.common.http.Operation.WRITE;

import com.fasterxml.jackson.databind.node.IntNode;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.Versions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code /subjects/S/versions} and the paths below it. */
record VersionRoutes(SchemaRegistry registry, SubjectAuthorizer authorizer, SchemaRenderer renderer) {
    private static final String VERSIONS = "/subjects/{subject}/versions";
    private static final String VERSION = VERSIONS + "/{version}";

    List<Route> routes() {
        Access.Required read = new ReferenceAccess(registry).readVersion();
        return List.of(
                authorizer.route(
                        "listVersions",
                        "GET " + VERSIONS,
                        DESCRIBE,
                        this::list,
                        "deleted",
                        "deletedOnly",
                        "deleted_only",
                        "deletedAsNegative",
                        "offset",
                        "limit"),
                authorizer.route("registerSchema", "POST " + VERSIONS, WRITE, this::register, "normalize", "format"),
                authorizer.route(
                        "getVersion",
                        "GET " + VERSION,
                        read,
                        this::get,
                        "deleted",
                        "format",
                        "referenceFormat",
                        "findTags"),
                authorizer.route("deleteVersion", "DELETE " + VERSION, DELETE, this::delete, "permanent"),
                authorizer.route("getVersionText", "GET " + VERSION + "/schema", read, this::text, "deleted", "format"),
                authorizer.route(
                        "listReferrers",
                        "GET " + VERSION + "/referencedby",
                        READ,
                        this::referrers,
                        "deleted",
                        "offset",
                        "limit"));
    }

    private Reply list(Exchange exchange, QualifiedSubject subject) {
        DeletedFilter filter = SubjectRoutes.deletedFilter(exchange.query());
        List<Integer> versions = registry.versions(subject.toString(), filter);
        if (exchange.query().flag("deletedAsNegative")) {
            Set<Integer> deleted = Set.copyOf(registry.versions(subject.toString(), DeletedFilter.of(true, true)));
            versions = registry.versions(subject.toString(), DeletedFilter.ALL).stream()
                    .map(version -> deleted.contains(version) ? -version : version)
                    .toList();
        }
        return Paging.page(exchange, versions.stream(), IntNode::valueOf);
    }

    private Reply register(Exchange exchange, QualifiedSubject subject) throws IOException {
        SchemaRequest request = authorizer.readRequest(exchange, subject);
        Optional<RegisteredSchema> replaced = replacedBy(request, subject);
        replaced.ifPresent(_ -> exchange.require(RegistryAccess.permission(DELETE, subject)));
        RegisteredSchema registered = new ReasonFilter(registry, exchange, subject.toString(), request)
                .call(() -> registry.register(
                        subject.toString(), request, exchange.query().flag("normalize")));
        RegistryAccess.audit(
                exchange,
                subject,
                "registered version " + registered.version() + " with id " + registered.id()
                        + replaced.map(old -> " in place of id " + old.id()).orElse(""));
        // Confluent's Python client caches the response for its deserializer, which can only read a descriptor.
        String format = request.content().isDescriptor() ? "serialized" : "";
        return Reply.json(SchemaRenderer.registration(exchange, formattedIfPossible(exchange, registered, format)));
    }

    /** The version with another id whose place an import would take. */
    private Optional<RegisteredSchema> replacedBy(SchemaRequest request, QualifiedSubject subject) {
        return request.id() <= 0 || request.version() <= 0 || registry.mode(subject.toString(), true) != Mode.IMPORT
                ? Optional.empty()
                : registry.findVersion(subject.toString(), request.version()).filter(old -> old.id() != request.id());
    }

    /** The schema is stored by now, so the response must not be an error. */
    private RegisteredSchema formattedIfPossible(Exchange exchange, RegisteredSchema registered, String defaultFormat) {
        try {
            return renderer.formatted(exchange, registered, defaultFormat);
        } catch (HttpError | RegistryException e) {
            return registered;
        }
    }

    private Reply get(Exchange exchange, QualifiedSubject subject) {
        return Reply.json(renderer.detailed(exchange, find(exchange, subject), SchemaRenderer::version));
    }

    private Reply text(Exchange exchange, QualifiedSubject subject) {
        return Reply.text(
                renderer.formatted(exchange, find(exchange, subject)).content().text());
    }

    private Reply delete(Exchange exchange, QualifiedSubject subject) {
        boolean permanent = exchange.query().flag("permanent");
        int deleted = registry.deleteVersion(subject.toString(), version(exchange), permanent);
        RegistryAccess.audit(
                exchange, subject, (permanent ? "permanently deleted" : "deleted") + " version " + deleted);
        return Reply.json(IntNode.valueOf(deleted));
    }

    private Reply referrers(Exchange exchange, QualifiedSubject subject) {
        DeletedFilter filter = DeletedFilter.of(exchange.query().flag("deleted"), false);
        Stream<Integer> ids = authorizer
                .searchContexts(
                        exchange, subject, one -> registry.referencedBy(one.toString(), version(exchange), filter))
                .stream()
                .filter(referrer -> exchange.isVisible(RegistryAccess.permission(DESCRIBE, referrer.subject())))
                .map(RegisteredSchema::id)
                .distinct()
                .sorted();
        return Paging.page(exchange, ids, IntNode::valueOf);
    }

    private RegisteredSchema find(Exchange exchange, QualifiedSubject subject) {
        boolean deleted = exchange.query().flag("deleted");
        return authorizer.searchContexts(
                exchange, subject, one -> registry.version(one.toString(), version(exchange), deleted));
    }

    private static int version(Exchange exchange) {
        return Versions.parse(exchange.path("version"));
    }
}
