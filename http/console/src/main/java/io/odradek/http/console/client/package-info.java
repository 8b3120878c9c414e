/**
 * Each console user's Kafka clients, which are open only while that user is active, and the cluster state that they
 * have sampled. Users share nothing, because ACLs give each a different view. Read {@link UserContextCache}, then
 * {@link UserContext}.
 */
@NullMarked
package io.odradek.http.console.client;

import org.jspecify.annotations.NullMarked;
