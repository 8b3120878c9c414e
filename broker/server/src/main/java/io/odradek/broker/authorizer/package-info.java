/**
 * Authorization. The ACLs in the metadata log are evaluated as by Apache Kafka's StandardAuthorizer, in wrappers around
 * the request handlers, which are unaware of them. {@link io.odradek.broker.authorizer.ApiGuards} lists the permissions
 * that each API requires.
 */
@NullMarked
package io.odradek.broker.authorizer;

import org.jspecify.annotations.NullMarked;
