package io.odradek.sim.check;

import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.node.SimHost;
import java.util.List;
import java.util.Optional;

/**
 * Checks, at the end of a run, that a broker hosts only the replicas that the metadata assigns to it: deleted and
 * reassigned ones are gone.
 */
public final class NoStrayReplicas implements ClusterChecker {
    @Override
    public void finished(List<SimHost> hosts) {
        Optional<ClusterImage> image = ReplicaInspector.committed(hosts);
        ReplicaInspector.each(hosts, (host, replica) -> {
            boolean assigned = image.flatMap(i ->
                            i.partition(replica.key().topicId(), replica.key().partition()))
                    .filter(p -> p.isReplica(host.id()))
                    .isPresent();
            if (!assigned) {
                throw new Violation(
                        NoStrayReplicas.class,
                        "node %d still has %s-%d of topic id %s"
                                .formatted(
                                        host.id(),
                                        replica.topic(),
                                        replica.key().partition(),
                                        replica.key().topicId()));
            }
        });
    }
}
