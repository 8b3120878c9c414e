/** The proxy's Kafka clients, their pools, and the budgets that bound them. */
@NullMarked
package io.odradek.schemas.proxy.client;

import org.jspecify.annotations.NullMarked;
