/**
 * Confluent's v2 consumer API, whose instances live on one node. Kafka's consumer handles membership and commits, but
 * records come from the proxy's own bounded fetcher. Read {@link ConsumerRoutes}, then {@link ConsumerSession} and
 * {@link GroupMember}.
 */
@NullMarked
package io.odradek.http.proxy.consume.group;

import org.jspecify.annotations.NullMarked;
