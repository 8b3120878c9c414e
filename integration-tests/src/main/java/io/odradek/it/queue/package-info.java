/**
 * Share consumers, based on Apache Kafka's client, that record what they received and which acknowledgements were
 * confirmed.
 */
@NullMarked
package io.odradek.it.queue;

import org.jspecify.annotations.NullMarked;
