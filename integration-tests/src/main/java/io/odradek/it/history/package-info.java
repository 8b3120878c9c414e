/**
 * The history of what clients sent to a cluster and received from it, and the checks of Kafka's guarantees on that
 * history. There is one class for each anomaly, named as in jepsen.tests.kafka. Pure: a history goes in, and anomalies
 * come out.
 */
@NullMarked
package io.odradek.it.history;

import org.jspecify.annotations.NullMarked;
