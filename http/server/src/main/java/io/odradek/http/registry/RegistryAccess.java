package io.odradek.http.registry;

import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.schemas.registry.model.QualifiedSubject;

/** The access rules of the registry's routes, and the ACL resource that a subject or a context stands for. Pure. */
final class RegistryAccess {
    static final Access AUTHENTICATED = new Access.Authenticated();

    private RegistryAccess() {}

    /** The operation on the path's subject; without one, on its context. */
    static Access.Required requires(Operation operation) {
        return new Access.Required(operation, exchange -> resource(RequestScope.subject(exchange)));
    }

    static Access filteredBy(Operation operation) {
        return new Access.Filtered(operation, ResourceType.SUBJECT);
    }

    static Permission permission(Operation operation, QualifiedSubject subject) {
        return resource(subject).permission(operation);
    }

    static void audit(Exchange exchange, QualifiedSubject subject, String change) {
        exchange.audit(subject.toString(), change);
    }

    /** The default and the global context are the registry, however a request spells them. */
    private static Access.Resource resource(QualifiedSubject subject) {
        return subject.equals(QualifiedSubject.DEFAULT) || subject.context().equals(QualifiedSubject.GLOBAL_CONTEXT)
                ? new Access.Resource(ResourceType.REGISTRY, "")
                : new Access.Resource(ResourceType.SUBJECT, subject.toString());
    }
}
