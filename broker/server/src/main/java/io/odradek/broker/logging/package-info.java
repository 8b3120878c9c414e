/**
 * The server log: writes state changes under Apache Kafka's logger names, within rate limits, and keeps every message
 * of the node on one line. See docs/operate/logging.md. Begin with {@link StateChangeLog}.
 */
@NullMarked
package io.odradek.broker.logging;

import org.jspecify.annotations.NullMarked;
