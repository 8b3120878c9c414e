package io.odradek.schemas.http.server;

import io.odradek.common.schemas.access.Operation;
import io.odradek.common.schemas.access.Permission;
import io.odradek.common.schemas.access.ResourceType;
import java.util.function.Function;

/** What a route demands of an authenticated caller. */
public sealed interface Access {
    /** The server checks the permission before the handler runs, and before the body is read. */
    record Required(Operation operation, Function<Exchange, Resource> resource) implements Access {
        Permission permission(Exchange exchange) {
            return resource.apply(exchange).permission(operation);
        }
    }

    /**
     * The handler returns only resources that pass {@link Exchange#visible()}. If it does not call that method, the
     * server discards its reply. Only for GET.
     */
    record Filtered(Operation operation, ResourceType type) implements Access {}

    /** Any authenticated caller: the reply reveals nothing that the server stores, and the request changes nothing. */
    record Authenticated() implements Access {}

    /** What a {@link Required} operation applies to. */
    record Resource(ResourceType type, String name) {
        public Permission permission(Operation operation) {
            return new Permission(operation, type, name);
        }
    }
}
