package io.odradek.common.schemas.validation;

/** A {@link SchemaCheck} has no verdict, because the registry had no capacity to parse the schema. Retriable. */
public final class RegistryBusyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RegistryBusyException(Throwable cause) {
        super(cause);
    }
}
