/**
 * Handlers of the share group APIs (KIP-932): those of share consumers, of admin clients, and those between partition
 * leaders and share coordinators. {@link ShareApis} lists them all, and wraps each in a {@link ShareApi}, which checks
 * the feature level.
 */
@NullMarked
package io.odradek.broker.api.share;

import org.jspecify.annotations.NullMarked;
