/**
 * {@code kafka-acls}: lists, adds and removes ACLs. {@link AclsCommand} has {@link AclPlan} expand its options into
 * entries, so that this part needs no cluster.
 */
@NullMarked
package io.odradek.tools.acls;

import org.jspecify.annotations.NullMarked;
