package io.odradek.tools.state;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition's leader, replicas and ISR, as the cluster metadata reports them.
 *
 * @param leader negative if there is none
 * @param eligible replicas outside the ISR that have, or last had, all committed records (KIP-966)
 */
public record PartitionView(
        TopicPartition id, int leader, List<Integer> replicas, List<Integer> isr, List<Integer> eligible) {

    public PartitionView {
        replicas = List.copyOf(replicas);
        isr = List.copyOf(isr);
        eligible = List.copyOf(eligible);
    }

    public String topic() {
        return id.topic();
    }

    public boolean hasLeader() {
        return leader >= 0;
    }

    public List<Integer> outOfSync() {
        return replicas.stream().filter(replica -> !isr.contains(replica)).toList();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
