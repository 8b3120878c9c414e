/**
 * The users, certificates and client settings of a cluster with SASL or TLS. Keys exist only in memory. Begin with
 * {@link ClusterSecurity}.
 */
@NullMarked
package io.odradek.testkit.node.security;

import org.jspecify.annotations.NullMarked;
