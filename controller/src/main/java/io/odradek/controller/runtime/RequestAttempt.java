package io.odradek.controller.runtime;

import java.util.UUID;

/**
 * A request that its sender asks again when no answer comes.
 *
 * @param id the same each time, and of no other request
 * @param isRetry it was asked before, and its sender does not know what became of that
 */
public record RequestAttempt(UUID id, boolean isRetry) {}
