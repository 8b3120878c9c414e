/**
 * The metrics that a node exports, named as Apache Kafka's MBeans are when exported to Prometheus. The components that
 * do the work keep the counts; the classes here collect them at each scrape and never affect behaviour. There is one
 * class per subject; {@link TopicMetrics} is typical.
 */
@NullMarked
package io.odradek.broker.metrics;

import org.jspecify.annotations.NullMarked;
