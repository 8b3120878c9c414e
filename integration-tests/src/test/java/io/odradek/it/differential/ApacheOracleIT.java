package io.odradek.it.differential;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;

/** Runs the same tests against Apache Kafka. */
@SideBySide
final class ApacheOracleIT extends ApacheResponsesIT {
    @Override
    ProcessCluster start() {
        return Servers.start(ApacheKafka.withFastStart(Servers.spec("apache-oracle")), ApacheKafka.distribution());
    }

    /** Not a test here: Apache Kafka omits the partitions that it is still loading. */
    @Override
    void theFirstResponseOfAShareSessionListsItsEmptyPartitions() {}
}
