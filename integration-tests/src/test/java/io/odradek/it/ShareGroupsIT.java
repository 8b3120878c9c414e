package io.odradek.it;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.queue.ShareAdmin;
import io.odradek.it.queue.Workers;
import io.odradek.it.queue.Workers.Delivery;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests share groups with Apache Kafka's KafkaShareConsumer, and delayed topics with old clients. Delivery lateness is
 * printed but not asserted. {@code -Dqueues.delayed=100000 -Dqueues.seconds=600} selects the long run with delayed
 * records.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class ShareGroupsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String STATES = "__share_group_state";
    private static final String PYTHON_READER = """
            import sys, time
            from kafka import KafkaConsumer, TopicPartition
            consumer = KafkaConsumer(bootstrap_servers=sys.argv[1].split(','), auto_offset_reset='earliest')
            consumer.assign([TopicPartition(sys.argv[2], 0)])
            for _ in range(int(sys.argv[3])):
                offset = next(consumer).offset
                print(offset, int(time.time() * 1000))
            """;

    private final ProcessCluster cluster = ProcessCluster.start(LongTimeouts.of(ClusterSpec.combined("queues", 3))
            .with("group.share.heartbeat.interval.ms", "500")
            .with("group.share.min.heartbeat.interval.ms", "500")
            .with("group.share.min.record.lock.duration.ms", "1000")
            .with("offsets.topic.num.partitions", "3")
            .with("transaction.state.log.num.partitions", "1")
            .with("share.coordinator.state.topic.num.partitions", "1"));
    private final KafkaProducer<String, String> producer = producer(Map.of());

    @AfterAll
    void stop() {
        producer.close();
        cluster.close();
    }

    @Test
    void twentyConsumersAcceptEveryRecordOnceDespiteLeaderAndCoordinatorKills() throws Exception {
        int records = 100_000;
        TopicPartition jobs = topic("jobs", Map.of());
        ShareAdmin group = group("crew", Map.of());
        List<TopicPartition> victims = List.of(
                jobs,
                new TopicPartition(STATES, 0),
                jobs,
                new TopicPartition("__consumer_offsets", "crew".hashCode() % 3));
        List<Long> killsMs = new ArrayList<>();
        List<Delivery> all;
        var settings = Map.of("max.poll.records", "50", "share.acquire.mode", "record_limit");
        try (var workers = workers(20, group, jobs, settings, _ -> {
            Thread.sleep(1);
            return ACCEPT;
        })) {
            awaitAssigned(group, 20);
            int part = records / victims.size();
            for (int i = 0; i < victims.size(); i++) {
                write(jobs, part);
                long busy = (long) i * part + part / 4;
                Await.until("the share consumers are busy", TIMEOUT, () -> workers.count() > busy);
                killsMs.add(System.currentTimeMillis());
                NodeProcess victim = cluster.leader(victims.get(i));
                victim.kill();
                victim.start();
                cluster.awaitInSync(TIMEOUT);
            }
            group.awaitStart(jobs, records, TIMEOUT);
            Await.until("all records were delivered", TIMEOUT, () -> workers.records() == records);
            all = workers.deliveries();
        }
        Map<Long, List<Delivery>> byOffset = all.stream()
                .sorted(Comparator.comparingLong(Delivery::atMs))
                .collect(Collectors.groupingBy(Delivery::offset));
        for (List<Delivery> ofOffset : byOffset.values()) {
            assertTrue(ofOffset.stream().filter(Delivery::confirmed).count() <= 1, ofOffset::toString);
            for (Delivery superseded : ofOffset.subList(0, ofOffset.size() - 1)) {
                assertFalse(superseded.confirmed(), ofOffset::toString);
            }
            // Only a kill causes a redelivery. The simulator's ExclusiveAcquisition checks that of each single lock.
            assertTrue(ofOffset.size() == 1 || ofOffset.get(1).atMs() >= killsMs.getFirst(), ofOffset::toString);
        }
        assertEquals(20, all.stream().map(Delivery::worker).distinct().count());
        System.out.printf(
                "ShareGroupsIT: %d records through 4 kills: %d redelivered, %d accepted without"
                        + " confirmation to the consumer%n",
                records,
                all.size() - records,
                byOffset.values().stream()
                        .filter(ofOffset -> !ofOffset.getLast().confirmed())
                        .count());
    }

    @Test
    void rejectedOrExhaustedRecordIsDeadLetteredBeforeItIsArchived() throws Exception {
        TopicPartition orders = topic("orders", Map.of());
        ShareAdmin group = group(
                "billing",
                Map.of(
                        "share.delivery.count.limit", "3",
                        "errors.deadletterqueue.topic.name", "dlq.orders",
                        "errors.deadletterqueue.copy.record.enable", "true"));
        write(orders, 10);
        try (var workers = workers(
                2,
                group,
                orders,
                Map.of(),
                record -> record.offset() == 3 ? REJECT : record.offset() == 7 ? RELEASE : ACCEPT)) {
            Await.until(
                    "all deliveries happened",
                    TIMEOUT,
                    () -> workers.deliveries().size() == 12);
            assertEquals(
                    List.of(1, 2, 3),
                    workers.deliveries().stream()
                            .filter(one -> one.offset() == 7)
                            .map(Delivery::count)
                            .sorted()
                            .toList());
            // The dead-letter topic does not exist yet.
            SharePartitionOffsetInfo waiting = group.offsets(orders).orElseThrow();
            assertEquals(3, waiting.startOffset());
            assertEquals(Optional.of(2L), waiting.lag());

            TopicPartition deadLetters = topic("dlq.orders", Map.of("errors.deadletterqueue.group.enable", "true"));
            group.awaitStart(orders, 10, TIMEOUT);
            assertEquals(
                    List.of("record-3 orders 0 3 billing 1", "record-7 orders 0 7 billing 3"),
                    read(deadLetters).stream()
                            .map(ShareGroupsIT::describeDeadLetter)
                            .sorted()
                            .toList());
        }
    }

    private static String describeDeadLetter(ConsumerRecord<String, String> deadLetter) {
        return Stream.of("topic", "partition", "offset", "group", "delivery.count")
                .map(name -> new String(
                        deadLetter.headers().lastHeader("__dlq.errors." + name).value(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(" ", deadLetter.value() + " ", ""));
    }

    @Test
    void recordWhoseLockExpiresGoesToAnotherConsumer() throws Exception {
        TopicPartition slow = topic("slow", Map.of());
        ShareAdmin group = group("sleepers", Map.of("share.record.lock.duration.ms", "1000"));
        write(slow, 1);
        CountDownLatch again = new CountDownLatch(1);
        try (var workers = workers(2, group, slow, Map.of(), record -> {
            if (record.deliveryCount().orElseThrow() == 1) {
                assertTrue(again.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            }
            again.countDown();
            return ACCEPT;
        })) {
            Await.until("the first consumer has acknowledged, and one was confirmed", TIMEOUT, () -> {
                List<Delivery> all = workers.deliveries();
                return all.stream().anyMatch(one -> one.count() == 1)
                        && all.stream().anyMatch(Delivery::confirmed);
            });
            // On a busy machine, the second lock can expire too.
            List<Delivery> all = workers.deliveries();
            int last = all.stream().mapToInt(Delivery::count).max().orElseThrow();
            assertTrue(
                    last > 1 && all.stream().allMatch(one -> one.confirmed() == (one.count() == last)), all::toString);
        }
    }

    @Test
    void readCommittedGroupCanBeResetAndDeleted() throws Exception {
        TopicPartition payments = topic("payments", Map.of());
        ShareAdmin group = group("audit", Map.of("share.isolation.level", "read_committed"));
        try (var writer = producer(Map.of("transactional.id", "payer", "compression.type", "lz4"))) {
            writer.initTransactions();
            for (String value : List.of("first", "aborted", "last")) {
                writer.beginTransaction();
                writer.send(new ProducerRecord<>(payments.topic(), value)).get();
                if (value.equals("aborted")) {
                    writer.abortTransaction();
                } else {
                    writer.commitTransaction();
                }
            }
        }
        assertEquals(List.of("first", "last"), drain(group, payments, 6));

        assertEquals(
                Map.of(),
                cluster.admin()
                        .listConsumerGroupOffsets("audit")
                        .partitionsToOffsetAndMetadata()
                        .get());
        cluster.admin()
                .alterShareGroupOffsets("audit", Map.of(payments, 1L))
                .all()
                .get();
        assertEquals(List.of("last"), drain(group, payments, 6));

        cluster.admin().deleteShareGroups(List.of("audit")).all().get();
        assertEquals(Optional.empty(), group.offsets(payments));
        assertEquals(List.of("first", "last"), drain(group, payments, 6));
    }

    private List<String> drain(ShareAdmin group, TopicPartition partition, long end) {
        var workers = workers(1, group, partition, Map.of(), _ -> ACCEPT);
        try (workers) {
            group.awaitStart(partition, end, TIMEOUT);
        }
        return workers.deliveries().stream().map(Delivery::value).toList();
    }

    @Test
    void noRecordIsDeliveredEarlyAcrossALeaderRestart() throws Exception {
        int records = Integer.getInteger("queues.delayed", 2_000);
        int seconds = Integer.getInteger("queues.seconds", 12);
        TopicPartition reminders = topic("reminders", Map.of());
        ShareAdmin group = group("clocks", Map.of());
        try (var workers = workers(4, group, reminders, Map.of(), _ -> ACCEPT)) {
            write(reminders, 1);
            awaitAssigned(group, 4);
            Await.until("the first record is delivered", TIMEOUT, () -> workers.records() == 1);
            Random random = new Random(1);
            for (int i = 0; i < records; i++) {
                if (i % 100 == 0) {
                    // At most 10,000 records/s: with a producer backlog, a record would be overdue before it is
                    // written.
                    Thread.sleep(10);
                }
                String dueMs = Long.toString(System.currentTimeMillis() + random.nextLong(1_000, seconds * 1_000L));
                var record = new ProducerRecord<String, String>(reminders.topic(), dueMs);
                record.headers().add("delivery.time", dueMs.getBytes(StandardCharsets.UTF_8));
                var _ = producer.send(record);
            }
            producer.flush();
            long writtenMs = System.currentTimeMillis();
            Duration deadline = TIMEOUT.plusSeconds(seconds);
            Await.until("a third of the records was delivered", deadline, () -> workers.count() > records / 3);
            NodeProcess leader = cluster.leader(reminders);
            long stoppedMs = System.currentTimeMillis();
            leader.stop(TIMEOUT);
            leader.start();
            cluster.awaitInSync(TIMEOUT);
            long backMs = System.currentTimeMillis();
            Await.until(
                    "all records were delivered",
                    deadline,
                    () -> workers.count() > records && workers.records() > records);
            group.awaitStart(reminders, records + 1, TIMEOUT);

            Map<String, List<Long>> late = new TreeMap<>();
            Map<Instant, Long> worst = new TreeMap<>();
            Set<Long> seen = new HashSet<>(Set.of(0L));
            for (Delivery one : workers.deliveries()) {
                if (seen.add(one.offset())) {
                    long dueMs = Long.parseLong(one.value());
                    assertTrue(one.atMs() >= dueMs, one::toString);
                    String when = dueMs < writtenMs
                            ? "1. while writing"
                            : dueMs < stoppedMs
                                    ? "2. before the restart"
                                    : dueMs < backMs ? "3. during it" : "4. after it";
                    late.computeIfAbsent(when, _ -> new ArrayList<>()).add(one.atMs() - dueMs);
                    worst.merge(Instant.ofEpochMilli(one.atMs() / 100 * 100), one.atMs() - dueMs, Math::max);
                }
            }
            late.forEach((when, ms) -> System.out.println("ShareGroupsIT: due " + when + ": " + lateness(ms)));
            worst.values().removeIf(ms -> ms <= 50);
            System.out.println("ShareGroupsIT: times when records arrived more than 50 ms late: " + worst);
            StringBuilder logs = new StringBuilder();
            for (NodeProcess node : cluster.nodes()) {
                logs.append(Files.readString(node.logFile()));
            }
            assertTrue(
                    logs.indexOf("resumed reminders-0 from the standby state") >= 0, "no standby took over as leader");
        }
    }

    private static String lateness(List<Long> ms) {
        List<Long> sorted = ms.stream().sorted().toList();
        return "%d records, late by %d ms (median), %d ms (p99), %d ms at most; %d by more than 100 ms"
                .formatted(
                        sorted.size(),
                        sorted.get(sorted.size() / 2),
                        sorted.get(sorted.size() * 99 / 100),
                        sorted.getLast(),
                        sorted.stream().filter(one -> one > 100).count());
    }

    @Test
    void aDeliveryDelayDoesNotBlockTheProducer() throws Exception {
        TopicPartition later = topic("later", Map.of("delivery.delay.ms", "3600000"));
        var sent = producer.send(new ProducerRecord<>(later.topic(), "value"));
        assertEquals(0, sent.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).offset());
    }

    @Test
    void oldConsumersGetNoRecordOfADelayedTopicBeforeItsTime() throws Exception {
        DebianClients.requirePython();
        TopicPartition retries = topic("retries", Map.of("delivery.delay.ms", "5000"));
        int records = 20;
        String count = Integer.toString(records);
        var java = CompletableFuture.supplyAsync(
                () -> OldClients.run("0.9.0.1", "watch", cluster.bootstrap(), "retries", "0", "0", count),
                Thread::startVirtualThread);
        var python = CompletableFuture.supplyAsync(
                () -> Command.of(DebianClients.PYTHON, "-c", PYTHON_READER, cluster.bootstrap(), "retries", count)
                        .run()
                        .ok()
                        .lines()
                        .toList(),
                Thread::startVirtualThread);
        List<Long> appendedMs = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            // The delay ignores the record's own timestamp.
            appendedMs.add(producer.send(new ProducerRecord<>(retries.topic(), 0, 1L, "key", "value"))
                    .get()
                    .timestamp());
            Thread.sleep(100);
        }
        for (var reader : Map.of("Java 0.9", java, "kafka-python", python).entrySet()) {
            List<Long> late = reader.getValue().get().stream()
                    .map(line -> line.split(" "))
                    .map(parts -> Long.parseLong(parts[1]) - appendedMs.get(Integer.parseInt(parts[0])) - 5_000)
                    .toList();
            assertEquals(records, late.size());
            assertTrue(late.stream().allMatch(ms -> ms >= 0), late::toString);
            System.out.println("ShareGroupsIT: " + reader.getKey() + " on a delayed topic: " + lateness(late));
        }
    }

    /** {@code -Dqueues.librdkafka=DIRECTORY} names the {@code src} directory of a built librdkafka, 2.15 or newer. */
    @Test
    void librdkafkaAcceptsReleasesAndRejects() throws Exception {
        String library = System.getProperty("queues.librdkafka", "");
        assumeTrue(!library.isEmpty(), "needs -Dqueues.librdkafka");
        TopicPartition tasks = topic("tasks", Map.of());
        ShareAdmin group = group("c", Map.of());
        write(tasks, 1_000);
        String program = Path.of("target", "share-consumer").toAbsolutePath().toString();
        Command.of(
                        "cc",
                        "-o",
                        program,
                        "src/test/c/share-consumer.c",
                        "-I" + library,
                        "-L" + library,
                        "-Wl,-rpath," + library,
                        "-lrdkafka")
                .run()
                .ok();
        assertEquals(
                "accepted 990, released 100, rejected 10",
                Command.of(program, cluster.bootstrap(), "c", "tasks", "1000")
                        .run()
                        .ok()
                        .strip());
        group.awaitStart(tasks, 1_000, TIMEOUT);
    }

    private TopicPartition topic(String name, Map<String, String> configs) throws Exception {
        Map<String, String> all = new HashMap<>(configs);
        all.put("min.insync.replicas", "2");
        cluster.createTopic(name, 1, 3, all);
        return new TopicPartition(name, 0);
    }

    private ShareAdmin group(String name, Map<String, String> configs) throws Exception {
        return ShareAdmin.fromEarliest(cluster.admin(), name, configs);
    }

    private Workers workers(
            int count, ShareAdmin group, TopicPartition of, Map<String, String> more, Workers.Work work) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("group.id", group.group());
        return new Workers(count, cluster.client(settings), of.topic(), work);
    }

    private void awaitAssigned(ShareAdmin group, int members) {
        Await.until(
                members + " share consumers have an assignment",
                TIMEOUT,
                () -> cluster.admin().describeShareGroups(List.of(group.group())).all().get().values().stream()
                                .flatMap(described -> described.members().stream())
                                .filter(member ->
                                        !member.assignment().topicPartitions().isEmpty())
                                .count()
                        == members);
    }

    private KafkaProducer<String, String> producer(Map<String, String> more) {
        return new KafkaProducer<>(cluster.client(more), new StringSerializer(), new StringSerializer());
    }

    private void write(TopicPartition partition, int records) {
        for (int i = 0; i < records; i++) {
            var _ = producer.send(new ProducerRecord<>(partition.topic(), "record-" + i));
        }
        producer.flush();
    }

    private List<ConsumerRecord<String, String>> read(TopicPartition partition) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(cluster.client(Map.of()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = Collections.max(consumer.endOffsets(List.of(partition)).values());
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(all::add);
            }
        }
        return all;
    }
}
