/**
 * Client quotas: which quota applies to a client, and how long to throttle a client that exceeds it. Pure.
 * {@link ClientQuotaLimits} answers the first, and {@link QuotaTrackers} the second.
 */
@NullMarked
package io.odradek.controller.image.quota;

import org.jspecify.annotations.NullMarked;
