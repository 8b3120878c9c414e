package io.odradek.tools.provision;

import io.odradek.tools.cli.CommandException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Creates a declared topic, or adds its missing partitions and sets its configs. Other configs stay as they are. */
record DeclaredTopics(Admin admin, PrintWriter out) {

    void apply(Declaration.Topic topic) throws ExecutionException, InterruptedException {
        if (admin.listTopics().names().get().contains(topic.name())) {
            update(topic);
            return;
        }
        var created = new NewTopic(topic.name(), topic.partitions(), topic.replicas()).configs(topic.config());
        admin.createTopics(List.of(created)).all().get();
        out.printf("Created topic %s.%n", topic.name());
    }

    private void update(Declaration.Topic topic) throws ExecutionException, InterruptedException {
        String name = topic.name();
        List<TopicPartitionInfo> partitions =
                admin.describeTopics(List.of(name)).allTopicNames().get().values().stream()
                        .flatMap(description -> description.partitions().stream())
                        .toList();
        if (partitions.size() > topic.partitions()) {
            throw new CommandException("Topic %s has %d partitions, and none can be removed: declare %2$d or more."
                    .formatted(name, partitions.size()));
        }
        // A partition that is being reassigned has its old and its new replicas.
        int replicas = partitions.stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElseThrow();
        if (replicas != topic.replicas() && !isBeingReassigned(name)) {
            throw new CommandException(
                    "Topic %s has %d replicas, not %d: declare %2$d, or first change them with kafka-reassign-partitions.sh."
                            .formatted(name, replicas, topic.replicas()));
        }
        List<AlterConfigOp> configs = topic.config().entrySet().stream()
                .map(entry ->
                        new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        if (!configs.isEmpty()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), configs))
                    .all()
                    .get();
        }
        if (partitions.size() < topic.partitions()) {
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(topic.partitions())))
                    .all()
                    .get();
        }
        out.printf("Topic %s has %d partitions and its declared configs.%n", name, topic.partitions());
    }

    private boolean isBeingReassigned(String topic) throws ExecutionException, InterruptedException {
        return admin.listPartitionReassignments().reassignments().get().keySet().stream()
                .anyMatch(partition -> partition.topic().equals(topic));
    }
}
