package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Tools;
import io.odradek.tools.state.DeletedTopicsClient;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs the console's actions in Chromium on two brokers, and checks their effects with an admin client.
 * {@code -Dconsole.screenshots=true} saves each page in both themes in {@code target/console}.
 */
@ExtendWith(LogTails.class)
@SuppressWarnings("NullAway.Init") // JUnit starts the cluster and the browser.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SideBySide
final class ConsoleActionsIT {
    /** A suffix for ids that must survive links and must not become markup. */
    private static final String ODD = " ../<b>a</b>%2F&#?+ \uD83E\uDDF5";

    private static ConsoleCluster cluster;
    private static Admin kafka;
    private static ConsoleHttpClient api;
    private static Chromium chromium;
    private static Page page;

    @BeforeAll
    static void start() throws Exception {
        chromium = new Chromium();
        cluster = ConsoleCluster.start(
                "console-actions",
                2,
                "192m",
                spec -> spec.with("transaction.state.log.replication.factor", "1")
                        .with("transaction.state.log.min.isr", "1")
                        .with("transaction.state.log.num.partitions", "2")
                        .with("share.coordinator.state.topic.replication.factor", "1")
                        .with("share.coordinator.state.topic.min.isr", "1")
                        .with("share.coordinator.state.topic.num.partitions", "2")
                        .with("deleted.topic.retention.ms", "10800000")
                        .with("group.streams.initial.rebalance.delay.ms", "0"));
        kafka = cluster.nodes().admin();
        api = cluster.admin();
        page = chromium.signedIn(cluster.url(), ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD);
    }

    @AfterAll
    static void stop() {
        try {
            if (chromium != null) {
                chromium.close();
            }
        } finally {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    /** Creates a topic with one replica on broker 1, and that many records in each partition. */
    private static TopicPartition create(String topic, int partitions, int records, int valueBytes) throws Exception {
        var assignment = IntStream.range(0, partitions).boxed().collect(Collectors.toMap(p -> p, _ -> List.of(1)));
        kafka.createTopics(List.of(new NewTopic(topic, assignment))).all().get();
        try (var producer = cluster.producer(Map.of())) {
            for (int i = 0; i < partitions * records; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % partitions, "k" + i, "v".repeat(valueBytes)));
            }
        }
        return new TopicPartition(topic, 0);
    }

    private static void await(String what, Callable<Boolean> condition) {
        Await.until(what, ConsoleCluster.DEADLINE, condition);
    }

    /** Also closes a dialog that a failed test has left open. */
    private static void open(String route) {
        for (String place : List.of("none", route)) {
            page.evaluate(
                    "place => new Promise(done => { onhashchange = () => setTimeout(done); location.hash = place; })",
                    "#/" + place);
        }
    }

    private static void follow(String link) {
        page.locator("main")
                .getByRole(
                        AriaRole.LINK,
                        new Locator.GetByRoleOptions().setName(link).setExact(true))
                .first()
                .click();
    }

    /** Presses a dialog's last button, and waits for the dialog to close. */
    private static void confirm(String button) {
        assertThat(page.locator("dialog")).isVisible();
        press(page, button);
        assertThat(page.locator("dialog")).hasCount(0);
    }

    private static Locator cells(String column) {
        return page.locator("main td[data-title='" + column + "']:not(dialog *)");
    }

    /** Checks the layout, and saves screenshots if requested. */
    private static void screenshot(String name) {
        assertFitsAPhone();
        if (Boolean.getBoolean("console.screenshots")) {
            for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
                page.waitForTimeout(100);
                page.screenshot(new Page.ScreenshotOptions()
                        .setPath(Path.of(
                                "target/console", name + (scheme == ColorScheme.DARK ? "-dark" : "-light") + ".png")));
            }
        }
    }

    private static void assertFitsAPhone() {
        var size = requireNonNull(page.viewportSize());
        page.setViewportSize(390, size.height);
        Object width = page.evaluate("document.documentElement.scrollWidth");
        page.setViewportSize(size.width, size.height);
        assertEquals(390, width, page.url());
    }

    private static List<String> groups() throws Exception {
        return kafka.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .toList();
    }

    private static long startOffset(TopicPartition partition) throws Exception {
        return kafka.listOffsets(Map.of(partition, OffsetSpec.earliest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static Map<TopicPartition, Long> shareOffsets(String group) throws Exception {
        return kafka
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .entrySet()
                .stream()
                .filter(e -> e.getValue() != null)
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().startOffset()));
    }

    private static void resetTo(long offset, String topic) {
        press(page, "Reset offsets");
        field(page, "Reset to").selectOption("offset");
        field(page, "Offset").fill(String.valueOf(offset));
        field(page, "Topic").fill(topic);
        press(page, "Preview");
    }

    private static void deleteGroup(String group) throws Exception {
        press(page, "Delete");
        assertThat(page.locator("dialog")).containsText("This cannot be undone");
        confirm("Delete group");
        assertFalse(groups().contains(group));
    }

    @Test
    void aShareGroupIsDescribedResetAndDeleted() throws Exception {
        String group = "share" + ODD;
        var jobs = create("jobs", 1, 10, 1);
        kafka.alterShareGroupOffsets(group, Map.of(jobs, 4L)).all().get();
        open("groups?q=share+%252F");
        assertThat(cells("Lag")).hasText("6");
        follow(group);
        assertThat(page.locator("h1")).hasText(group);
        assertThat(cells("Start offset")).hasText("4");
        resetTo(7, "");
        confirm("Reset 1 partition");
        assertEquals(Map.of(jobs, 7L), shareOffsets(group));

        var settings = cluster.nodes().client(Map.of("group.id", group, "client.id", "worker"));
        try (var member = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("jobs"));
            await("records", () -> !member.poll(Duration.ofMillis(100)).isEmpty());
            follow("Members");
            assertThat(cells("Partitions")).hasText("jobs-0");
            assertThat(cells("Client id")).containsText("worker");
            press(page, "Delete");
            press(page, "Delete group");
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("stop its consumers first");
            screenshot("group-delete");
            press(page, "Close");
        }
        assertThat(page.locator("main")).containsText("The group has no members.");
        press(page, "Delete offsets");
        field(page, "Topic").fill(" jobs ");
        assertThat(page.locator("dialog")).containsText("share.auto.offset.reset");
        confirm("Delete offsets");
        assertEquals(Map.of(), shareOffsets(group));
        deleteGroup(group);
    }

    @Test
    void aStreamsGroupIsDescribedResetAndDeleted() throws Exception {
        String group = "streams" + ODD;
        var words = create("words", 2, 10, 1);
        cluster.commit("creates-the-offsets-topic", words, 0);
        var members = new ConsoleGroups(cluster);
        members.joinStreams(group, "words");
        open("group?tab=members&group=" + URLEncoder.encode(group, UTF_8));
        assertThat(cells("Tasks")).hasText("0_0, 0_1");
        assertThat(cells("Partitions")).hasText("words-0, words-1");
        screenshot("members");
        assertEquals(List.of("0", "1"), api.column("members", "GET topic/consumers", "topic", "words"));
        resetTo(3, "words:0");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("stop its consumers first");
        members.leaveStreams(group);
        press(page, "Preview");
        confirm("Reset 1 partition");
        assertEquals(3, cluster.committed(group, words));
        follow("Offsets");
        assertThat(cells("Lag")).hasText("7");
        deleteGroup(group);
    }

    @Test
    void aTopicListsItsConsumersAndTheirOffsetsCanBeDeleted() throws Exception {
        String group = "classic" + ODD;
        var events = create("events", 1, 10, 1);
        var other = create("other", 1, 0, 0);
        cluster.commit(group, events, 2);
        cluster.commit(group, other, Long.MAX_VALUE);
        cluster.commit("elsewhere", other, 0);
        kafka.alterShareGroupOffsets("queue", Map.of(events, 9L)).all().get();
        new ConsoleGroups(cluster).joinConnect("connect");
        assertEquals(1L, api.json("GET group", "group", "connect").get("members"));
        assertEquals(404, api.status("GET group", "group", "missing"));
        assertEquals(List.of("queue"), api.column("name", "GET topic/consumers", "topic", "events", "after", group));

        open("topic?topic=events&tab=consumers");
        assertThat(cells("Type")).hasText(new String[] {"Classic", "Share"});
        assertThat(cells("Lag")).hasText(new String[] {"8", "1"});
        assertThat(page.locator("main .alert")).hasCount(0);
        screenshot("consumers");
        page.locator("tbody button").first().click();
        confirm("Delete offsets");
        assertThat(cells("Group")).hasText(new String[] {"queue"});
        assertEquals(
                List.of(other),
                List.copyOf(kafka.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .keySet()));
        open("group?group=" + URLEncoder.encode(group, UTF_8));
        assertThat(cells("Committed")).hasText("9,223,372,036,854,775,807");
        deleteGroup(group);
    }

    @Test
    void manyConsumersAreFoundInSteps() throws Exception {
        var popular = create("popular", 1, 0, 0);
        var offsets = Map.of(popular, new OffsetAndMetadata(0));
        var commits = IntStream.range(1000, 1250)
                .mapToObj(i ->
                        kafka.alterConsumerGroupOffsets("many-" + i, offsets).all());
        KafkaFuture.allOf(commits.toArray(KafkaFuture<?>[]::new)).get();
        open("topic?topic=popular&tab=consumers");
        assertThat(cells("Group").first()).hasText("many-1000");
        int onFirstPage = cells("Group").count();
        follow("Next");
        assertThat(cells("Group").first()).hasText("many-" + (1000 + onFirstPage));
        assertThat(cells("Group")).hasCount(250 - onFirstPage);
    }

    @Test
    void recordsAreDeletedAsPreviewedAndPartitionsAreAdded() throws Exception {
        var first = create("audit", 2, 10, 1);
        var second = new TopicPartition("audit", 1);
        open("topic?topic=audit");
        press(page, "Delete records");
        field(page, "Partition").fill("1");
        field(page, "First offset to keep").fill("11");
        press(page, "Preview");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("beyond the end offset of audit-1");
        field(page, "First offset to keep").fill("4");
        press(page, "Preview");
        field(page, "The topic's name").fill("yes");
        press(page, "Delete records");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("does not match");
        field(page, "The topic's name").fill("audit");
        confirm("Delete records");
        assertEquals(List.of(0L, 4L), List.of(startOffset(first), startOffset(second)));

        press(page, "Delete records");
        field(page, "Delete").selectOption("all");
        press(page, "Preview");
        assertThat(page.locator("dialog")).containsText("Up to 16 records in 2 partitions will be lost");
        screenshot("delete-records");
        api.json("POST produce", "topic", "audit", "partition", 0, "value", "after the preview");
        field(page, "The topic's name").fill("audit");
        confirm("Delete records");
        assertEquals(List.of(10L, 10L), List.of(startOffset(first), startOffset(second)));
        var stale = api.send(
                "POST topic/delete-records", "topic", "audit", "confirm", "audit", "id", "old", "plan", "audit:0:11");
        assertTrue(stale.body().contains("re-created"), stale.body());

        press(page, "Add partitions");
        assertThat(page.locator("dialog .alert-warning")).containsText("keys will map to another partition");
        screenshot("add-partitions");
        field(page, "New total").fill("5");
        confirm("Add partitions");
        await("5 partitions", () -> cluster.nodes().partitions("audit").size() == 5);
    }

    private static List<Integer> replicas(TopicPartition partition) {
        return cluster.nodes().partitions(partition.topic()).get(partition.partition()).replicas().stream()
                .map(Node::id)
                .toList();
    }

    private static String followerThrottle() throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
        var configs = kafka.describeConfigs(List.of(broker)).all().get().get(broker);
        var entry = requireNonNull(configs).get("follower.replication.throttled.rate");
        return entry == null ? "" : String.valueOf(entry.value());
    }

    @Test
    void aThrottledReassignmentIsCancelledAndAProposedOneCompletes() throws Exception {
        var bulk = create("bulk", 1, 80, 500_000);
        open("topic?topic=bulk&tab=reassignment");
        press(page, "Reassign");
        field(page, "Plan").fill("0: 7");
        press(page, "Preview");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Broker 7 is not running");
        field(page, "Plan").fill("0: 2");
        press(page, "Preview");
        assertThat(page.locator("dialog")).containsText("This copies 1 replica (38.2 MiB), and deletes 1 replica");
        field(page, "Throttle in MiB/s").fill("1");
        screenshot("reassign");
        confirm("Reassign 1 partition");
        assertThat(cells("Replicas")).containsText("To broker 2");
        assertThat(cells("Copied")).containsText("of 38.2 MiB");
        screenshot("reassignment");
        assertEquals(409, api.status("GET reassignment/proposal", "topic", "bulk"));
        await("the throttle", () -> followerThrottle().equals("1048576"));
        open("topics");
        follow("Reassignments");
        press(page, "Cancel");
        confirm("Cancel reassignment");
        await("the cancellation", () -> replicas(bulk).equals(List.of(1)));

        open("topic?topic=bulk&tab=reassignment");
        assertThat(page.locator("main .alert-warning")).containsText("still throttled");
        press(page, "Remove throttle");
        confirm("Remove throttle");
        await("no throttle", () -> !followerThrottle().equals("1048576"));
        assertThat(page.locator("main .alert")).hasCount(0);
        press(page, "Reassign");
        field(page, "Replication factor").fill("2");
        press(page, "Propose");
        assertThat(field(page, "Plan")).hasValue("0: 1, 2");
        press(page, "Preview");
        confirm("Reassign 1 partition");
        cluster.nodes().awaitInSync("bulk", 2, ConsoleCluster.DEADLINE);
        assertEquals(List.of(1, 2), replicas(bulk));
    }

    @Test
    void anOpenTransactionIsListedWithWhatItBlocks() throws Exception {
        create("payments", 1, 5, 1);
        try (var producer = cluster.producer(Map.of("transactional.id", "tx" + ODD))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("payments", "open")).get();
            api.json("POST produce", "topic", "payments", "value", "behind it");
            open("transactions");
            assertThat(cells("Transactional id").locator("a")).hasText("tx" + ODD);
            assertThat(cells("Partitions")).containsText("blocks 2 offsets from 5");
            assertThat(cells("Timeout")).hasText("60 s");
            screenshot("transactions");
            producer.commitTransaction();
        }
        await("the commit", () -> api.column("id", "GET transactions").isEmpty());
    }

    private static void deleteTopic(String topic) throws Exception {
        open("topic?topic=" + topic);
        press(page, "Delete");
        assertThat(page.locator("dialog")).containsText("It can be restored for 3 h,");
        field(page, "The topic's name").fill(topic);
        screenshot("delete-topic");
        confirm("Delete topic");
        follow("Deleted");
        assertThat(cells("Topic")).hasText(new String[] {topic});
    }

    @Test
    void aMirroredTopicIsListedAndExplained(@TempDir Path directory) throws Exception {
        try (var source = ProcessCluster.shared(1)) {
            source.createTopic("imports", 2, 1, Map.of());
            Path config = Files.writeString(
                    directory.resolve("source.properties"),
                    "bootstrap.servers=" + source.bootstrap() + "\nacls.enable=false\nschemas.enable=false");
            mirrors("--create", "--mirror-config=" + config);
            mirrors("--start", "--topics=imports");
            open("topics");
            follow("Mirrors");
            assertThat(cells("Lag")).hasText(new String[] {"0"});
            mirrors("--pause");
            assertThat(cells("State")).hasText(new String[] {"Paused"});
            screenshot("mirrors");
            open("topic?topic=imports&tab=explain");
            assertThat(page.locator("main")).containsText("Mirror old is paused for 2 partitions");
            mirrors("--stop", "--force");
        }
    }

    private static void mirrors(String... args) {
        String[] line =
                Stream.concat(Stream.of("--mirror=old"), Stream.of(args)).toArray(String[]::new);
        Tools.of(cluster.nodes())
                .command("kafka-cluster-mirrors.sh", line)
                .run()
                .ok();
    }

    @Test
    void aDeletedTopicIsRestoredUnderAnotherNameAndPurged() throws Exception {
        create("ledger", 1, 10, 1);
        deleteTopic("ledger");
        screenshot("deleted");
        create("ledger", 1, 1, 1);
        press(page, "Restore");
        press(page, "Restore topic");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("exists");
        field(page, "Name").fill("ledger-old");
        confirm("Restore topic");
        assertThat(page.locator("h1")).hasText("ledger-old");
        var restored = new TopicPartition("ledger-old", 0);
        var end = kafka.listOffsets(Map.of(restored, OffsetSpec.latest())).partitionResult(restored);
        assertEquals(10, end.get().offset());

        deleteTopic("ledger-old");
        press(page, "Purge");
        field(page, "The topic's name").fill("ledger-old");
        confirm("Purge topic");
        page.getByText("Running brokers erase their copies within a minute.").waitFor();
        await(
                "the purge",
                () -> new DeletedTopicsClient(kafka).list().get().topics().isEmpty());
        assertTrue(kafka.listTopics().names().get().contains("ledger"));
    }

    @Test
    void theTimelineShowsChangesWithTheirPrincipal() throws Exception {
        api.json("POST topics", "topic", "diary", "replicas", 1);
        api.json("POST configs", "type", "topic", "name", "diary", "key", "retention.ms", "value", 123_456_789);
        await(
                "the event",
                () -> !api.column("kind", "GET history", "q", "123456789").isEmpty());
        open("topic?topic=diary&tab=history");
        assertThat(page.locator("tr", new Page.LocatorOptions().setHasText("123456789")))
                .containsText("User:admin");
        open("history");
        assertThat(cells("Subject").first()).isVisible();
        screenshot("history");
        field(page, "Subject").selectOption("topic");
        field(page, "Topic").fill("diary");
        field(page, "Period").selectOption("custom");
        field(page, "From").fill("2020-01-01T02:00");
        field(page, "To").fill("2020-01-01T03:00");
        press(page, "Show");
        assertThat(page.locator("main")).containsText("2020-01-01 02:00:00 to 2020-01-01 03:00:00 in your time zone");
        assertThat(page.locator("main")).containsText("No events were recorded");
        screenshot("history-period");
        open("brokers");
        follow("Broker 2");
        follow("History");
        field(page, "Filter events").fill("registered");
        assertThat(cells("Subject")
                        .filter(new Locator.FilterOptions().setHasText("Node 2"))
                        .first())
                .isVisible();
    }

    @Test
    void aUserWhoMayOnlyDescribeChangesNothingAndSeesNoGreen() throws Exception {
        var kept = create("kept", 1, 3, 1);
        cluster.commit("keeper", kept, 1);
        api.json("POST users", "user", "guest", "password", "pw", "mechanism", "SCRAM-SHA-256");
        var describe = new AccessControlEntry("User:guest", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW);
        kafka.createAcls(List.of(
                        new AclBinding(new ResourcePattern(ResourceType.TOPIC, "kept", PatternType.LITERAL), describe),
                        new AclBinding(
                                new ResourcePattern(ResourceType.GROUP, "keeper", PatternType.LITERAL), describe)))
                .all()
                .get();
        Page guestPage = chromium.signedIn(cluster.url(), "guest", "pw");
        assertThat(guestPage.locator(".cluster-health")).hasText("In sync, not checked");
        assertThat(guestPage.locator("main")).containsText("lacks DescribeConfigs");
        assertThat(guestPage.locator(".alert-success, .bg-success-subtle")).hasCount(0);
        guestPage.close();

        var guest = new ConsoleHttpClient(cluster.url());
        assertEquals(200, guest.signIn("guest", "pw").statusCode());
        Object id = requireNonNull(guest.json("GET topic", "topic", "kept").get("id"));
        Object[] fields = {
            "topic", "kept", "group", "keeper", "confirm", "kept", "id", id, "partitions", 2, "plan", "kept:0:2"
        };
        for (String action : List.of(
                "group/delete",
                "group/delete-offsets",
                "group/reset",
                "topic/delete-records",
                "topic/partitions",
                "reassignment/cancel",
                "reassignment/unthrottle")) {
            assertEquals(403, guest.status("POST " + action, fields), action);
        }
        assertEquals(403, guest.status("POST reassignment/start", "topic", "kept", "id", id, "plan", "0: 2"));
        assertEquals(403, guest.status("GET history", "about", "topic", "name", "secret"));
        assertEquals(1, cluster.committed("keeper", kept));
        assertEquals(0, startOffset(kept));
        assertEquals(List.of(1), replicas(kept));
    }

    /** Runs last, because the damage stays. It is on the broker that does not serve the console, whose stop also leaves a gap in the history. */
    @Test
    @Order(Integer.MAX_VALUE)
    void noIndicatorIsGreenWhileAReplicaIsCorrupt() throws Exception {
        kafka.createTopics(List.of(new NewTopic("rotten", Map.of(0, List.of(2)))))
                .all()
                .get();
        try (var producer = cluster.producer(Map.of())) {
            producer.send(new ProducerRecord<>("rotten", "x".repeat(1000))).get();
        }
        open("cluster");
        assertThat(page.locator(".verdict.alert-success")).isVisible();
        assertThat(page.locator(".cluster-health .bg-success-subtle")).isVisible();
        var broker = cluster.nodes().node(2);
        broker.stop(ConsoleCluster.DEADLINE);
        open("history");
        assertThat(page.locator(".gaps")).containsText("Events may be missing");
        screenshot("history-gap");
        Path segment = broker.config().dataDir().resolve("rotten-0/00000000000000000000.log");
        try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'y'}), 500);
        }
        broker.start();
        await("a read finds the damage", () -> {
            api.send("POST messages", "topic", "rotten", "from", "oldest");
            var health = api.json("GET health");
            return List.of(1L, 0L, 0L)
                    .equals(List.of(health.get("damaged"), health.get("offline"), health.get("underReplicated")));
        });

        open("cluster");
        assertThat(page.locator(".verdict.alert-danger")).containsText("1 replica damaged");
        assertThat(cells("State")).hasText(new String[] {"Running", "1 damaged replica"});
        assertThat(page.locator(".cluster-health")).hasText("1 damaged replica");
        screenshot("cluster-damaged");
        follow("Which topics?");
        assertThat(cells("State")).hasText(new String[] {"1 damaged replica"});
        follow("rotten");
        assertThat(cells("Replicas")).hasText("2 is damaged");
        assertThat(page.locator(".bg-success-subtle")).hasCount(0);
        screenshot("topic-damaged");
        open("broker?broker=2");
        assertThat(page.locator(".damage")).containsText("rotten-0");
        assertThat(page.locator(".bg-success-subtle")).hasCount(0);
        screenshot("broker");
    }
}
