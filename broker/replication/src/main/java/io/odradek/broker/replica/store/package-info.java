/**
 * A broker's log directories: which are online, which one holds each replica, how logs are opened, created, moved and
 * deleted, and their checkpoints. Confined to the control event loop; blocking disk work runs on I/O threads.
 */
@NullMarked
package io.odradek.broker.replica.store;

import org.jspecify.annotations.NullMarked;
