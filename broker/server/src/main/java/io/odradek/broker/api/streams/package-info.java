/**
 * Handlers of the streams group APIs (KIP-1071, KIP-1331), one class per API. The group logic is in the coordinator.
 * {@link StreamsApis} lists them.
 */
@NullMarked
package io.odradek.broker.api.streams;

import org.jspecify.annotations.NullMarked;
