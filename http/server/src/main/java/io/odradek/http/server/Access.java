package io.odradek.http.server;

import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a route demands of an authenticated caller. */
public sealed interface Access {
    /**
     * The server checks the permission before the handler runs, and before the body is read.
     *
     * @param alternative finds another permission that admits a caller without the first; null if there is none
     */
    record Required(
            Operation operation,
            Function<Exchange, Resource> resource,
            @Nullable Function<Exchange, Optional<Permission>> alternative)
            implements Access {
        public Required(Operation operation, Function<Exchange, Resource> resource) {
            this(operation, resource, null);
        }

        public Required or(Function<Exchange, Optional<Permission>> other) {
            return new Required(operation, resource, other);
        }

        Permission permission(Exchange exchange) {
            Permission first = resource.apply(exchange).permission(operation);
            return alternative == null || exchange.isVisible(first)
                    ? first
                    : alternative.apply(exchange).filter(exchange::isVisible).orElse(first);
        }
    }

    /**
     * The handler returns only resources that pass {@link Exchange#visible()}. If it does not call that method, the
     * server discards its reply. Only for GET.
     */
    record Filtered(Operation operation, ResourceType type) implements Access {}

    /** Any authenticated caller: the reply reveals nothing that the server stores, and the request changes nothing. */
    record Authenticated() implements Access {}

    /**
     * A route of the console. Its handler checks the session, and the cluster the permissions.
     *
     * @param isApi whether only the scripts of this server's own pages may call it; otherwise it is a public file
     */
    record Page(boolean isApi) implements Access {}

    /** What a {@link Required} operation applies to. */
    record Resource(ResourceType type, String name) {
        public Permission permission(Operation operation) {
            return new Permission(operation, type, name);
        }
    }
}
