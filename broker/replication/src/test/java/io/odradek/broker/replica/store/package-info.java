/** Tests of log directories: scanning, failures, foreign files, free space and deletion. */
@NullMarked
package io.odradek.broker.replica.store;

import org.jspecify.annotations.NullMarked;
