package io.odradek.common.schemas.validation;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Applies one {@link SchemaRule}. Used by one thread at a time. It may parse a schema, so it is not for event loops. */
public interface SchemaCheck {
    /**
     * Checks one key or value that is not null. The positions are absolute indexes in {@code records}, which is big-endian
     * and stays unchanged.
     *
     * @param headerLength the length of the value of the record's last schema id header; negative if there is none
     * @return null if it is valid
     * @throws RegistryBusyException if its schema cannot be parsed at present
     */
    @Nullable
    Violation check(ByteBuffer records, int at, int length, int headerAt, int headerLength);
}
