/**
 * A node's event history: the bounded queues that emitters fill, the files that a background thread writes them to, and
 * the handler of queries. Nothing here may fail or delay the node; whatever is lost shows as a gap.
 */
@NullMarked
package io.odradek.broker.history;

import org.jspecify.annotations.NullMarked;
