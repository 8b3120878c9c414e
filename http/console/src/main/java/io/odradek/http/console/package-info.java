/**
 * The web console, which a node serves at {@code console.listener}. It accesses the cluster only through the Kafka
 * protocol, and runs in the node's heap. The browser code is in this package's resources. Read {@link WebConsole}, then
 * {@link ConsoleRoutes}.
 */
@NullMarked
package io.odradek.http.console;

import org.jspecify.annotations.NullMarked;
