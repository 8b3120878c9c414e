/**
 * {@code kafka-configs}: dynamic configs, quotas and SCRAM credentials. {@link ConfigsCommand} parses {@link Entities},
 * and hands them to {@link ConfigActions} or {@link QuotaActions}.
 */
@NullMarked
package io.odradek.tools.configs;

import org.jspecify.annotations.NullMarked;
