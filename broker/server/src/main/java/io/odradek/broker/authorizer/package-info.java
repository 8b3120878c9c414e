/**
 * Authorization. The ACLs in the metadata log are evaluated as by Apache Kafka's StandardAuthorizer, in wrappers around
 * the request handlers, which are unaware of them. {@link ApiGuards} lists the permissions that each API requires. Read
 * one {@link ApiGuard} in {@link TopicApiGuards}, then {@link AuthorizedRequest}, which gives the handler only the
 * allowed parts.
 */
@NullMarked
package io.odradek.broker.authorizer;

import org.jspecify.annotations.NullMarked;
