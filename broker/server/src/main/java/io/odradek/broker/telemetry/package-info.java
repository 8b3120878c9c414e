/**
 * Client telemetry (KIP-714): the subscriptions, the parsing of pushed metrics, and each client's latest report, which
 * the metrics endpoint exports. Begin with {@link TelemetryApis}.
 */
@NullMarked
package io.odradek.broker.telemetry;

import org.jspecify.annotations.NullMarked;
