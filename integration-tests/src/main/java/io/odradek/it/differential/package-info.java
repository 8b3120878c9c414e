/**
 * The differential test against Apache Kafka. {@link Generator} draws random steps, the {@code *Calls} classes turn
 * them into requests, and {@link Comparison} checks the responses of both servers against each other and
 * {@link AcceptedDifferences}.
 */
@NullMarked
package io.odradek.it.differential;

import org.jspecify.annotations.NullMarked;
