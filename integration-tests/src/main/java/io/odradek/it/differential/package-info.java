/**
 * The differential test against Apache Kafka. {@code Generator} draws steps, the {@code *Calls} classes turn them into
 * requests, and {@code Comparison} checks the responses of both servers against each other and {@code AcceptedDifferences}.
 */
@NullMarked
package io.odradek.it.differential;

import org.jspecify.annotations.NullMarked;
