/**
 * The web console, which a node hosts at {@code console.listener}. It knows the cluster only by the Kafka protocol, and lives
 * in a broker's heap. The browser's part is in this package's resources.
 */
@NullMarked
package io.odradek.tools.web;

import org.jspecify.annotations.NullMarked;
