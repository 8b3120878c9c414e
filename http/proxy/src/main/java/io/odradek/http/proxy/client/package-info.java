/**
 * The proxy's Kafka clients, their pools, and the budgets that bound them. A client acts under one caller's identity,
 * so their number must be limited. Read {@link KafkaClients}, then {@link ClientPool}.
 */
@NullMarked
package io.odradek.http.proxy.client;

import org.jspecify.annotations.NullMarked;
