package io.odradek.http.proxy.metadata;

import static io.odradek.http.proxy.client.KafkaErrors.await;
import static io.odradek.http.proxy.shared.ProxyRoute.mappingErrors;
import static io.odradek.http.proxy.shared.ProxyRoute.v2;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.proxy.client.TopicDirectory;
import io.odradek.http.proxy.shared.ProxyRoute;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** The v2 routes that describe topics and partitions. */
public record TopicRoutes(TopicDirectory topics) {
    private static final int LEADER_NOT_AVAILABLE = 40404;
    private static final int NO_LEADER = -1;
    private static final Access DESCRIBE = ProxyRoute.onTopic(Operation.DESCRIBE);
    private static final String PARTITION = "GET /topics/{topic}/partitions/{partition}";

    public List<Route> routes() {
        return List.of(
                v2("listTopics", "GET /topics", new Access.Filtered(Operation.DESCRIBE, ResourceType.TOPIC))
                        .to(mappingErrors(this::list)),
                v2("getTopic", "GET /topics/{topic}", DESCRIBE).to(mappingErrors(this::topic)),
                v2("listPartitions", "GET /topics/{topic}/partitions", DESCRIBE)
                        .to(mappingErrors(
                                exchange -> Reply.jsonArray(describe(exchange).partitions(), TopicRoutes::render))),
                v2("getPartition", PARTITION, DESCRIBE)
                        .to(mappingErrors(exchange -> Reply.json(render(partition(exchange))))),
                v2("getPartitionOffsets", PARTITION + "/offsets", DESCRIBE).to(mappingErrors(this::offsets)));
    }

    private Reply list(Exchange exchange) throws InterruptedException {
        Predicate<String> visible = exchange.visible();
        Set<String> names = topics.withAdmin(
                exchange.caller(), admin -> await(admin.listTopics().names()));
        return Reply.jsonArray(names.stream().filter(visible).sorted().toList(), TextNode::valueOf);
    }

    /** The configs are empty unless the caller may describe them. */
    private Reply topic(Exchange exchange) throws InterruptedException {
        TopicDescription topic = describe(exchange);
        ObjectNode json = Json.object().put("name", topic.name());
        ObjectNode configs = json.putObject("configs");
        if (exchange.isVisible(new Permission(Operation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name()))) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
            topics
                    .withAdmin(
                            exchange.caller(),
                            admin -> await(
                                    admin.describeConfigs(List.of(resource)).all()))
                    .values()
                    .stream()
                    .flatMap(config -> config.entries().stream())
                    .sorted(Comparator.comparing(ConfigEntry::name))
                    .forEach(entry -> configs.put(entry.name(), entry.value()));
        }
        ArrayNode partitions = json.putArray("partitions");
        topic.partitions().forEach(partition -> partitions.add(render(partition)));
        return Reply.json(json);
    }

    private Reply offsets(Exchange exchange) throws InterruptedException {
        TopicPartitionInfo info = partition(exchange);
        if (leader(info) == NO_LEADER) {
            throw new HttpError(LEADER_NOT_AVAILABLE, "Partition " + info.partition() + " has no leader.");
        }
        TopicPartition partition = new TopicPartition(exchange.path("topic"), info.partition());
        return Reply.json(Json.object()
                .put("beginning_offset", offset(exchange, partition, OffsetSpec.earliest()))
                .put("end_offset", offset(exchange, partition, OffsetSpec.latest())));
    }

    private long offset(Exchange exchange, TopicPartition partition, OffsetSpec spec) throws InterruptedException {
        return topics.withAdmin(
                        exchange.caller(),
                        admin ->
                                await(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)))
                .offset();
    }

    private TopicDescription describe(Exchange exchange) throws InterruptedException {
        String name = exchange.path("topic");
        return topics.describe(exchange.caller(), name).orElseThrow(() -> KafkaErrors.topicNotFound(name));
    }

    private TopicPartitionInfo partition(Exchange exchange) throws InterruptedException {
        TopicDescription topic = describe(exchange);
        int number = ProxyRoute.partition(exchange);
        return topic.partitions().stream()
                .filter(partition -> partition.partition() == number)
                .findFirst()
                .orElseThrow(() -> KafkaErrors.partitionNotFound(
                        topic.name(), number, topic.partitions().size()));
    }

    private static ObjectNode render(TopicPartitionInfo partition) {
        int leader = leader(partition);
        ObjectNode json = Json.object().put("partition", partition.partition()).put("leader", leader);
        ArrayNode replicas = json.putArray("replicas");
        for (Node replica : partition.replicas()) {
            replicas.addObject()
                    .put("broker", replica.id())
                    .put("leader", replica.id() == leader)
                    .put("in_sync", partition.isr().stream().anyMatch(member -> member.id() == replica.id()));
        }
        return json;
    }

    private static int leader(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return leader == null || leader.isEmpty() ? NO_LEADER : leader.id();
    }
}
