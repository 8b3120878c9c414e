/**
 * Apache Kafka's MBeans, for exporters and agents that read those: other names for what {@code broker.metrics}
 * shows. Nothing is measured here, and nothing of it is loaded unless {@code JMX_PORT} is set.
 */
@NullMarked
package io.odradek.broker.jmx;

import org.jspecify.annotations.NullMarked;
