package io.odradek.controller.runtime;

import java.util.UUID;

/**
 * One attempt of a request that its sender retries when no response arrives.
 *
 * @param id unique to the request, and the same in every attempt
 * @param isRetry whether an earlier attempt has an unknown outcome
 */
public record RequestAttempt(UUID id, boolean isRetry) {}
