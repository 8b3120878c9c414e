/**
 * Exposes the node's metrics under Apache Kafka's MBean names, for exporters and agents that read JMX. Nothing is
 * measured here, and none of it is loaded unless {@code JMX_PORT} is set. Read {@link MBeanNames}, then
 * {@link KafkaMBeanRegistry}.
 */
@NullMarked
package io.odradek.broker.jmx;

import org.jspecify.annotations.NullMarked;
