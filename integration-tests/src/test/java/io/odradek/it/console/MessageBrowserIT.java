package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.log.batch.BatchFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.UUIDDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the message browser's marks, search, decoding and downloads in Chromium, on a node with a small heap. */
@ExtendWith(LogTails.class)
@SuppressWarnings("NullAway.Init") // JUnit starts the cluster.
@SideBySide
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MessageBrowserIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @AutoClose
    private static Chromium chromium;

    @AutoClose
    private static ConsoleCluster cluster;

    private static ConsoleHttpClient admin;
    private static Page page;

    @BeforeAll
    static void start() throws Exception {
        chromium = new Chromium();
        cluster = ConsoleCluster.start(
                "console-messages",
                1,
                "128m",
                spec -> spec.with("transaction.state.log.replication.factor", "1")
                        .with("remote.log.storage.system.enable", "true")
                        .with("remote.log.storage.url", "{dir}/store")
                        .with("remote.log.manager.task.interval.ms", "200")
                        .with("remote.log.manager.task.retry.backoff.max.ms", "500")
                        .with("transaction.state.log.min.isr", "1")
                        .with("transaction.state.log.num.partitions", "1")
                        .with("share.coordinator.state.topic.replication.factor", "1")
                        .with("share.coordinator.state.topic.min.isr", "1")
                        .with("share.coordinator.state.topic.num.partitions", "1"));
        admin = cluster.admin();
        page = chromium.signedIn(cluster.url(), ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD);
    }

    private static void browse(String topic, String query) {
        page.navigate(cluster.url() + "#/topics");
        assertThat(page.locator("h1")).hasText("Topics");
        page.navigate(cluster.url() + "#/topic?tab=messages&topic=" + topic + query);
    }

    private static void assertValues(String... regexes) {
        assertThat(page.locator("td.value"))
                .hasText(List.of(regexes).stream().map(Pattern::compile).toArray(Pattern[]::new));
    }

    private static void send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, value)).get();
    }

    @Test
    void transactionsAreMarkedAndTheirStateTopicIsDecoded() throws Exception {
        cluster.nodes().createTopic("payments", 1, 1, Map.of());
        try (var quick = cluster.producer(Map.of("transactional.id", "quick"));
                var slow = cluster.producer(Map.of("transactional.id", "slow"))) {
            quick.initTransactions();
            slow.initTransactions();
            for (String side : List.of("before", "after")) {
                quick.beginTransaction();
                send(quick, "payments", "lost " + side);
                quick.abortTransaction();
                quick.beginTransaction();
                send(quick, "payments", "paid " + side);
                quick.commitTransaction();
                if (side.equals("before")) {
                    slow.beginTransaction();
                    send(slow, "payments", "pending");
                }
            }
            Await.until(
                    "the last marker",
                    ConsoleCluster.DEADLINE,
                    () -> admin.column("transaction", "POST messages", "topic", "payments")
                            .getFirst()
                            .equals("committed"));
            browse("payments", "&from=oldest");
            assertValues(
                    "^Abortedlost before",
                    "^paid before",
                    "^Open transactionpending",
                    "^Abortedlost after",
                    "^paid after");
            Chromium.screenshot(page, "messages-transactions");
            press(page, "0");
            assertThat(page.locator("dialog")).containsText("read_committed skip it");
            page.keyboard().press("Escape");
            browse("__transaction_state", "&contains=Ongoing");
            assertThat(page.locator("td.key:has-text('slow')"))
                    .hasText("{\"type\":\"TransactionLog\",\"transactionalId\":\"slow\"}");
            slow.abortTransaction();
        }
    }

    @Test
    void recordsThatAreNotDueAreMarkedAndATailShowsThemWhenTheyAre() throws Exception {
        cluster.nodes().createTopic("jobs", 1, 1, Map.of("retention.ms", "-1"));
        cluster.nodes().createTopic("retry", 1, 1, Map.of("delivery.delay.ms", "3600000"));
        admin.json("POST produce", "topic", "jobs", "value", "later", "headers", "delivery.time=2099-01-31T07:00:00Z");
        browse("jobs", "");
        assertValues("^Not due until 2099-01-31 08:00:00.000later$");

        long sentMs = System.currentTimeMillis();
        admin.json("POST produce", "topic", "retry", "value", "first");
        admin.json("POST produce", "topic", "retry", "value", "second");
        var found = admin.json("POST messages", "topic", "retry");
        assertEquals(List.of(), found.get("rows"));
        var withheld = (Map<?, ?>) ((List<?>) requireNonNull(found.get("withheld"))).getFirst();
        long appendedMs = (Long) requireNonNull(withheld.get("firstDueAt")) - 3_600_000;
        assertTrue(appendedMs >= sentMs && appendedMs <= System.currentTimeMillis(), withheld::toString);
        for (String request : List.of("GET message", "GET message/download")) {
            assertEquals(404, admin.status(request, "topic", "retry", "partition", 0, "offset", 0, "part", "value"));
        }
        browse("retry", "");
        assertValues("^Not due until 20.*hides their content");
        assertThat(page.locator("td[data-title=Offset]")).hasText("0–1");
        Chromium.screenshot(page, "messages-delayed");
        page.waitForResponse("**/api/messages", () -> field(page, "Live tail").check());
        admin.json("POST configs", "type", "topic", "name", "retry", "key", "delivery.delay.ms", "value", 1);
        assertValues("^second$", "^first$");
    }

    @Test
    void numbersAndUuidsAreProducedFoundAndDecoded() throws Exception {
        var id = UUID.randomUUID();
        cluster.nodes().createTopic("counts", 1, 1, Map.of());
        browse("counts", "");
        press(page, "Produce");
        field(page, "Key").fill(id.toString());
        field(page, "Key as").selectOption("uuid");
        field(page, "Value").fill("9223372036854775808");
        field(page, "Value as").selectOption("long");
        field(page, "Headers").fill("attempt=3");
        field(page, "Headers as").selectOption("integer");
        press(page, "Send");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("to 9223372036854775807");
        field(page, "Value").fill("9007199254740993");
        press(page, "Send");
        assertThat(page.locator("td.key")).hasText(id.toString());
        try (var consumer =
                new KafkaConsumer<>(cluster.nodes().client(Map.of()), new UUIDDeserializer(), new LongDeserializer())) {
            consumer.assign(List.of(new TopicPartition("counts", 0)));
            consumer.seekToBeginning(consumer.assignment());
            var record = consumer.poll(ConsoleCluster.DEADLINE).iterator().next();
            assertEquals(List.of(id, 9007199254740993L), List.of(record.key(), record.value()));
            assertEquals(
                    List.of(new RecordHeader("attempt", new byte[] {0, 0, 0, 3})),
                    List.of(record.headers().toArray()));
        }
        admin.json(
                "POST produce", "topic", "counts", "value", "abc", "headers", MARKUP.replace('=', ' ') + "=" + MARKUP);
        field(page, "Value as").selectOption("long");
        assertValues("^Not decoded: a Long has 8 bytes, not 3. hex 61 62 63$", "^9007199254740993$");
        Chromium.screenshot(page, "messages-decoded");

        field(page, "Header value").fill("onerror");
        press(page, "Search");
        assertValues("61 62 63");
        press(page, "1");
        assertThat(page.locator("dialog dd")).hasText(MARKUP);
        Chromium.screenshot(page, "message-malformed");
        page.keyboard().press("Escape");
        field(page, "Header").fill("attempt");
        field(page, "Header value").fill("3");
        field(page, "Headers as").selectOption("integer");
        assertValues("^9007199254740993$");
        press(page, "0");
        assertThat(page.locator("dialog dd")).hasText("3");
        field(page, "Value as").selectOption("double");
        assertThat(field(page, "Value").locator("pre"))
                .hasText(String.valueOf(Double.longBitsToDouble(9007199254740993L)));
        page.keyboard().press("Escape");
    }

    @Test
    void groupAndShareStateAreDecoded() throws Exception {
        cluster.nodes().createTopic("work", 1, 1, Map.of());
        var text = new StringDeserializer();
        try (var classic = cluster.member("old", "work");
                var modern = new KafkaConsumer<>(
                        cluster.nodes().client(Map.of("group.id", "new", "group.protocol", "consumer")), text, text);
                var share = new KafkaShareConsumer<>(cluster.nodes().client(Map.of("group.id", "crew")), text, text)) {
            modern.subscribe(List.of("work"));
            share.subscribe(List.of("work"));
            Await.until("every group has state", ConsoleCluster.DEADLINE, () -> {
                admin.json("POST produce", "topic", "work", "value", "job");
                classic.poll(Duration.ofMillis(50));
                modern.poll(Duration.ofMillis(50));
                return !share.poll(Duration.ofMillis(100)).isEmpty()
                        && !classic.assignment().isEmpty()
                        && !modern.assignment().isEmpty();
            });
        }
        cluster.commit("reset", new TopicPartition("work", 0), (1L << 53) + 1);
        Map.of(
                        "__consumer_offsets",
                        List.of(
                                "\"subscription\":{\"topics\":[\"work\"]",
                                "ConsumerGroupMemberMetadata",
                                "ShareGroupMetadata"),
                        "__share_group_state",
                        List.of("\"groupId\":\"crew\""))
                .forEach((topic, texts) -> texts.forEach(wanted -> {
                    browse(topic, "");
                    assertThat(page.locator("td.key").first()).containsText("{\"type\":");
                    assertThat(page.locator("main")).not().containsText("Not decoded");
                    field(page, "Contains").fill(wanted);
                    page.waitForResponse("**/api/messages", () -> press(page, "Search"));
                    assertThat(page.locator("tbody tr").first()).containsText(wanted);
                }));
        browse("__consumer_offsets", "");
        assertThat(page.locator("td.key").first()).isVisible();
        Chromium.screenshot(page, "messages-internal");
        browse("__consumer_offsets", "&contains=reset");
        page.locator("td button").first().click();
        assertThat(field(page, "Value")).containsText("\"offset\": 9007199254740993");
        Chromium.screenshot(page, "message-internal");
        page.keyboard().press("Escape");
    }

    @Test
    void valuesOfAnySizeAreDownloadedExactly() throws Exception {
        cluster.nodes().createTopic("files", 1, 1, Map.of("max.message.bytes", "30000000"));
        byte[] key = new byte[300_000];
        byte[] large = new byte[20_000_000];
        new Random(1).nextBytes(key);
        new Random(2).nextBytes(large);
        byte[] compressible = "Žižkov\r\n".repeat(1_000_000).getBytes(UTF_8);
        List<byte[]> values = List.of(MARKUP.getBytes(UTF_8), large, compressible);
        for (int i = 0; i < values.size(); i++) {
            var settings = Map.of("max.request.size", 30_000_000, "compression.type", i == 2 ? "zstd" : "none");
            try (var producer = new KafkaProducer<>(
                    cluster.nodes().client(settings), new ByteArraySerializer(), new ByteArraySerializer())) {
                producer.send(new ProducerRecord<>("files", key, values.get(i))).get();
            }
        }
        browse("files", "");
        for (int offset = 0; offset < values.size(); offset++) {
            press(page, String.valueOf(offset));
            for (String part : List.of("key", "value")) {
                var download = page.waitForDownload(() -> press(page, "Download " + part));
                assertEquals("files-0-%d-%s.bin".formatted(offset, part), download.suggestedFilename());
                assertArrayEquals(part.equals("key") ? key : values.get(offset), Files.readAllBytes(download.path()));
            }
            Chromium.screenshot(page, "message-download");
            page.keyboard().press("Escape");
        }
        var headers = admin.send("GET message/download", "topic", "files", "partition", 0, "offset", 0, "part", "value")
                .headers();
        assertEquals(List.of("application/octet-stream"), headers.allValues("Content-Type"));
        assertEquals(List.of("nosniff"), headers.allValues("X-Content-Type-Options"));
    }

    @Test
    void remoteRecordsAreShownAndACorruptObjectIsNeverGreen() throws Exception {
        var configs = Map.of(
                "remote.storage.enable", "true",
                "local.retention.bytes", "1",
                "segment.bytes", "1048576",
                "remote.copy.max.age.ms", "100");
        cluster.nodes().createTopic("archive", 1, 1, configs);
        try (var producer = cluster.producer(Map.of())) {
            for (String word : List.of("alpha", "beta", "gamma")) {
                send(producer, "archive", word + " ".repeat(700_000));
                // Were the last record in the first object too, its local copy would repair a part of that.
                Await.until(
                        "the first record is uploaded",
                        ConsoleCluster.DEADLINE,
                        () -> firstObject().isPresent());
            }
        }
        page.navigate(cluster.url() + "#/topic?topic=archive");
        assertThat(page.locator("td[data-title='Remote offsets']")).hasText("0–2");
        assertThat(page.locator("td[data-title='Local start']")).hasText(Pattern.compile("^[23]$"));
        assertThat(page.locator("td[data-title='Remote size']")).hasText("2.0 MiB");
        assertThat(page.locator(".cluster-health")).hasText("In sync");
        Chromium.screenshot(page, "topic-tiered");

        Path object = firstObject().orElseThrow();
        byte[] intact = Files.readAllBytes(object);
        byte[] corrupt = intact.clone();
        corrupt[200] ^= 1;
        Files.write(object, corrupt);
        browse("archive", "&from=oldest");
        assertThat(page.locator("td.value").first()).containsText("cannot read these records from the object store");
        assertThat(page.locator(".cluster-health")).hasText("Remote records fail");
        page.navigate(cluster.url() + "#/cluster");
        assertThat(page.locator(".verdict.alert-danger")).containsText("1 tiered storage problem");
        assertThat(page.locator(".damage")).containsText("A remote object is corrupt");
        assertThat(page.locator(".tiles").last()).containsText("Last backup");
        Chromium.screenshot(page, "cluster-tiered");

        Files.write(object, intact);
        Await.until(
                "the object is read again",
                ConsoleCluster.DEADLINE,
                () -> !admin.send("POST messages", "topic", "archive", "from", "oldest")
                        .body()
                        .contains("unread"));
        browse("archive", "&from=oldest");
        assertValues("^alpha", "^beta", "^gamma");
        assertThat(page.locator(".cluster-health")).hasText("In sync");
    }

    private static Optional<Path> firstObject() throws IOException {
        try (var files = Files.walk(cluster.nodes().node(1).config().dir().resolve("store"))) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("0{20}-.*\\.data"))
                    .findAny();
        } catch (UncheckedIOException _) {
            // A temporary file has vanished.
            return Optional.empty();
        }
    }

    /** Last, because it restarts the node: a broker checks the CRC of only the batches that it reads from disk. */
    @Test
    @Order(Integer.MAX_VALUE)
    void corruptBatchIsReportedWithItsOffsets() throws Exception {
        // Positions in the second batch, which starts at byte 73.
        Map<String, Integer> faults = Map.of(
                "damaged", 73 + BatchFormat.RECORDS + 6,
                "damaged-base", 73 + BatchFormat.BASE_OFFSET + 3);
        try (var producer = cluster.producer(Map.of("linger.ms", 60_000))) {
            for (String topic : faults.keySet()) {
                cluster.nodes().createTopic(topic, 1, 1, Map.of());
                for (List<String> batch : List.of(List.of("first"), List.of("a", "b", "c"), List.of("last"))) {
                    for (String value : batch) {
                        var _ = producer.send(new ProducerRecord<>(topic, value));
                    }
                    producer.flush();
                }
            }
        }
        var node = cluster.nodes().node(1);
        node.stop(ConsoleCluster.DEADLINE);
        for (var fault : faults.entrySet()) {
            Path segment = node.config().dataDir().resolve(fault.getKey() + "-0/00000000000000000000.log");
            try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {1}), fault.getValue());
            }
        }
        node.start();
        cluster.nodes().awaitWhole();
        admin = cluster.admin();
        Await.until(
                "a leader",
                ConsoleCluster.DEADLINE,
                () -> admin.send("POST messages", "topic", "damaged").body().contains("\"unreachable\":[]"));
        assertEquals(
                502,
                admin.status("GET message/download", "topic", "damaged", "partition", 0, "offset", 2, "part", "value"));
        page = chromium.signedIn(cluster.url(), ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD);
        browse("damaged", "");
        assertValues("^last$", "^CorruptThese records cannot be read", "^first$");
        assertThat(page.locator("td[data-title=Offset]")).hasText(new String[] {"4", "1–3", "0"});
        Chromium.screenshot(page, "messages-corrupt");
        browse("damaged-base", "&from=oldest");
        assertThat(page.locator("td.value")).containsText(new String[] {"first", "Corrupt"});
    }
}
