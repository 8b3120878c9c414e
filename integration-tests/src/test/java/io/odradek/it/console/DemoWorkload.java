package io.odradek.it.console;

import static io.odradek.tools.cli.Json.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.it.cluster.Await;
import io.odradek.tools.cli.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Sample data for console screenshots: topics, groups, users, and fluctuating traffic until it is closed. */
final class DemoWorkload implements AutoCloseable {
    private static final List<String> BUSY =
            List.of("page-views", "orders", "payments", "inventory.changes", "shipments", "audit-log");
    private static final List<String> TEAMS = List.of("billing", "catalog", "fraud", "search", "support");
    private static final int TOPICS_PER_REQUEST = 1000;

    private final ConsoleCluster cluster;
    private final Thread traffic;
    private volatile boolean closed;

    DemoWorkload(ConsoleCluster cluster, int topics) throws Exception {
        this.cluster = cluster;
        Admin admin = cluster.nodes().admin();
        for (String topic : BUSY) {
            cluster.nodes().createTopic(topic, 6, 3, Map.of("min.insync.replicas", "2", "retention.ms", "259200000"));
        }
        for (String team : TEAMS) {
            cluster.commit(team + "-nightly", new TopicPartition("payments", TEAMS.indexOf(team)), 0);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            team, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 8192), team)))
                    .all()
                    .get();
            admin.createAcls(List.of(
                            acl(team, team + ".", PatternType.PREFIXED, AclOperation.ALL),
                            acl(team, "orders", PatternType.LITERAL, AclOperation.READ)))
                    .all()
                    .get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(Map.of("user", team)),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", team.length() * 1048576.0)))))
                    .all()
                    .get();
        }
        for (int first = BUSY.size(); first < topics; first += TOPICS_PER_REQUEST) {
            var some = IntStream.range(first, Math.min(topics, first + TOPICS_PER_REQUEST))
                    .mapToObj(i ->
                            new NewTopic("%s.tenant-%04d".formatted(TEAMS.get(i % TEAMS.size()), i), 1, (short) 3));
            create(some.toList());
        }
        traffic = Thread.ofPlatform().daemon().start(this::produceAndConsume);
    }

    private void create(List<NewTopic> topics) throws Exception {
        try (var slowAdmin = Admin.create(cluster.nodes().client(Map.of("request.timeout.ms", 120_000)))) {
            slowAdmin.createTopics(topics).all().get();
        } catch (ExecutionException e) {
            // The client retries the request when the controller changes.
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
    }

    private static AclBinding acl(String user, String topic, PatternType pattern, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private void produceAndConsume() {
        var random = new Random(1);
        try (var producer = cluster.producer(Map.of("linger.ms", 200));
                var member = cluster.member("fulfilment", "orders")) {
            for (int tick = 0, order = 100_000; !closed; tick++) {
                for (int i = 0; i < 200 + 70 * Math.sin(tick / 15.0); i++) {
                    String topic = BUSY.get((int) (BUSY.size() * Math.pow(random.nextDouble(), 2)));
                    var value = object(
                            "order",
                            order++,
                            "status",
                            random.nextBoolean() ? "paid" : "packed",
                            "total",
                            random.nextInt(20_000) / 100.0,
                            "items",
                            List.of(object("sku", "spool-" + random.nextInt(90), "count", 1 + random.nextInt(4))));
                    var record = new ProducerRecord<>(topic, "customer-" + random.nextInt(900), Json.write(value));
                    record.headers()
                            .add("trace-id", Long.toHexString(random.nextLong()).getBytes(UTF_8));
                    var _ = producer.send(record);
                }
                member.poll(Duration.ofMillis(1));
                Thread.sleep(200);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        Await.until("the end of traffic", ConsoleCluster.DEADLINE, () -> !traffic.isAlive());
    }
}
