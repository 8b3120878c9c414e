/**
 * Client quotas: how much each client may use, and how long it is throttled if it uses more. Quotas are set with
 * {@code kafka-configs.sh}, take effect immediately, and are enforced by each broker independently. Read
 * {@link QuotaEnforcingHandler}, then {@link ClientQuotaManager}.
 */
@NullMarked
package io.odradek.broker.quota;

import org.jspecify.annotations.NullMarked;
