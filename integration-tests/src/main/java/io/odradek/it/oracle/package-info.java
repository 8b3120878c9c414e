/**
 * Compares what the cluster acknowledged with what it returns: producers that record every response, readers that read
 * whole topics, and the gaps between acknowledgements.
 */
@NullMarked
package io.odradek.it.oracle;

import org.jspecify.annotations.NullMarked;
