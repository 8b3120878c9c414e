/**
 * Parses and validates the description of a cluster, and derives the settings of its nodes. A mistake that a server
 * would only warn of fails a test. Read {@link ClusterSpec}, then {@link NodeSettings}.
 */
@NullMarked
package io.odradek.testkit.node.config;

import org.jspecify.annotations.NullMarked;
