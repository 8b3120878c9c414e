package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.odradek.common.http.LoginThrottle;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the web console on a node with a small heap. */
@ExtendWith(LogTails.class)
@SuppressWarnings("NullAway.Init") // JUnit starts the cluster.
@SideBySide
final class ConsoleIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)> &#?/%";
    private static final long NOON_MS = 1_700_049_600_000L;

    private static ConsoleCluster cluster;
    private static ConsoleHttpClient admin;

    @BeforeAll
    static void start() throws Exception {
        cluster = ConsoleCluster.start("console", 1, "128m");
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Produces records with timestamps one second apart, round-robin over the partitions. */
    private static void fill(String topic, int partitions, int records) {
        try (var producer = cluster.producer(Map.of("compression.type", "gzip"))) {
            for (int i = 0; i < records; i++) {
                String value = "{\"n\":%d,\"id\":9007199254740993,\"note\":\"%s\"}".formatted(i, MARKUP);
                var _ = producer.send(
                        new ProducerRecord<>(topic, i % partitions, NOON_MS + i * 1000L, "key-" + i, value));
            }
        }
    }

    private static void create(String topic) throws Exception {
        cluster.nodes().createTopic(topic, 1, 1, Map.of("retention.ms", "-1", "max.message.bytes", "20000000"));
    }

    private static void await(String what, Callable<Boolean> condition) {
        Await.until(what, ConsoleCluster.DEADLINE, condition);
    }

    @Test
    void aBrowserCreatesATopicFindsAMessageAndResetsAGroup() throws Exception {
        try (var chromium = new Chromium()) {
            Page page = chromium.signedIn(cluster.url(), ConsoleCluster.ADMIN, ConsoleCluster.PASSWORD);
            createTopic(page);
            fill("orders", 3, 900);
            findByKey(page);
            produceAndTail(page);
            editConfig(page);
            resetGroup(page);
            addAndRemoveAcl(page);
            for (String shortcut : List.of("gb zone-1", "gr watermark", "go Properties", "gu SCRAM", "gq Quotas")) {
                page.keyboard().type(shortcut.split(" ")[0]);
                assertThat(page.locator("main:has(.card)")).containsText(shortcut.split(" ")[1]);
            }
            press(page, "Sign out");
            assertThat(field(page, "Password")).isVisible();
        }
    }

    private static void createTopic(Page page) {
        page.keyboard().type("gt");
        press(page, "Create topic");
        field(page, "Name").fill(" orders ");
        field(page, "Partitions").fill("three");
        field(page, "Configs").fill("retention.ms = -1");
        press(page, "Create");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("must be a whole number");
        field(page, "Partitions").fill("3");
        page.keyboard().press("Enter");
        assertThat(page.locator("h1")).hasText("orders");
        assertEquals(3, cluster.nodes().partitions("orders").size());
    }

    private static void findByKey(Page page) {
        page.locator(".nav-link:text-is('Messages')").click();
        assertThat(page.locator("td.key").first()).hasText("key-899");
        press(page, "Next");
        assertThat(page.locator("td.key").first()).hasText("key-849");
        page.keyboard().type("/key-17\n");
        assertThat(page.locator("td.key")).hasText(new String[] {"key-17"});
        page.keyboard().press("Escape");
        page.keyboard().type("j\n");
        assertThat(page.locator("dialog h2")).hasText("Partition 2, offset 5");
        assertThat(field(page, "Value")).containsText("\"id\": 9007199254740993, \"note\": \"" + MARKUP);
        field(page, "Key").getByText("Hex").click();
        assertThat(field(page, "Key")).containsText("6b 65 79 2d 31 37");
        page.keyboard().press("Escape");
    }

    private static void produceAndTail(Page page) {
        field(page, "Live tail").check();
        assertThat(page.locator("td.key")).hasCount(1);
        press(page, "Produce");
        field(page, "Key").fill("key-17");
        field(page, "Value").fill("Žižkov");
        press(page, "Send");
        assertThat(page.locator("td.value")).containsText(new String[] {"Žižkov", "\"n\":17"});
    }

    private static void editConfig(Page page) {
        page.locator(".nav-link:text-is('Configs')").click();
        field(page, "Filter by name or meaning").fill("min.insync.replicas");
        press(page, "Edit min.insync.replicas");
        field(page, "Value").fill("2");
        press(page, "What would it do?");
        assertThat(page.locator("dialog .finding").first()).isVisible();
        field(page, "Value").fill("1");
        press(page, "Save");
        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(page.locator("tr:has(.code:text-is('min.insync.replicas'))")).containsText("This topic");
    }

    private static void addAndRemoveAcl(Page page) {
        page.keyboard().type("ga");
        press(page, "Add ACL");
        field(page, "Principal").fill("User:" + MARKUP);
        field(page, "Resource name").fill("orders");
        press(page, "Add");
        Locator row = page.locator("tr", new Page.LocatorOptions().setHasText(MARKUP));
        row.locator("button").click();
        page.locator("dialog .btn-danger").click();
        assertThat(row).hasCount(0);
    }

    private static void resetGroup(Page page) throws Exception {
        var partition = new TopicPartition("orders", 0);
        cluster.commit(MARKUP, partition, 250);
        page.keyboard().type("gg");
        page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(MARKUP))
                .click();
        press(page, "Reset offsets");
        field(page, "Reset to").selectOption("time");
        field(page, "Local time").fill("2023-11-15T13:00:30");
        press(page, "Preview");
        assertThat(page.locator("dialog td")).hasText(new String[] {"orders-0", "250", "10"});
        assertEquals(250, cluster.committed(MARKUP, partition));
        press(page, "Reset 1 partition");
        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(page.locator("td[data-title=Committed]")).hasText("10");
        assertEquals(10, cluster.committed(MARKUP, partition));
    }

    @Test
    void messagesAreFoundByOffsetTimeAndContentAndNoTopicIsAutoCreated() throws Exception {
        create("log");
        fill("log", 1, 100);
        assertEquals(
                List.of("98", "99"),
                admin.column("offset", "POST messages", "topic", "log", "from", "offset", "offset", 98));
        assertEquals(
                List.of("99"),
                admin.column("offset", "POST messages", "topic", "log", "from", "time", "time", NOON_MS + 98_001));
        assertEquals(
                List.of(),
                admin.column("offset", "POST messages", "topic", "log", "from", "time", "time", 2 * NOON_MS));
        assertEquals(List.of("7"), admin.column("offset", "POST messages", "topic", "log", "contains", ":7,"));
        await(
                "a size",
                () -> admin.column("load", "GET topic", "topic", "log")
                        .getFirst()
                        .matches("\\{size=[1-9].*"));
        assertEquals(400, admin.status("POST topic/delete", "topic", "log", "confirm", "yes"));
        admin.json("POST topic/delete", "topic", "log", "confirm", "log");
        assertEquals(404, admin.status("POST produce", "topic", "log"));
        assertEquals(List.of(), admin.column("name", "GET topics", "q", "log"));
    }

    @Test
    void oversizedBatchesAreReportedAndTheNodeKeepsRunning() throws Exception {
        create("large");
        for (String codec : List.of("none", "gzip")) {
            try (var producer = cluster.producer(Map.of("compression.type", codec, "max.request.size", 20_000_000))) {
                producer.send(new ProducerRecord<>("large", "x".repeat(9 << 20)))
                        .get();
            }
        }
        admin.json("POST produce", "topic", "large", "valueAs", "null", "headers", "a=b\n".repeat(1000));
        assertEquals(
                List.of(true, true, false),
                admin.column("unread", "POST messages", "topic", "large", "from", "oldest").stream()
                        .map(text -> text.contains("more than"))
                        .toList());
        var record = admin.json("GET message", "topic", "large", "partition", 0, "offset", 2);
        assertNull(record.get("value"));
        assertEquals(true, record.get("moreHeaders"));
        assertEquals(413, admin.status("POST produce", "topic", "large", "value", "x".repeat(512 << 10)));
    }

    @Test
    void lagIsShownAndAGroupWithMembersIsNotReset() throws Exception {
        create("work");
        fill("work", 1, 10);
        cluster.commit("busy", new TopicPartition("work", 0), 4);
        assertEquals(List.of("6"), admin.column("lag", "GET groups", "q", "busy"));
        try (var member = cluster.member("busy", "work")) {
            await("records", () -> !member.poll(Duration.ofMillis(100)).isEmpty());
            String response = admin.send("POST group/reset", "group", "busy", "plan", "work:0:0")
                    .body();
            assertTrue(response.contains("stop its consumers first"), response);
        }
    }

    @Test
    void configsAndQuotasAreSetAndRemoved() throws Exception {
        create("tuned");
        for (boolean remove : List.of(false, true)) {
            admin.json(
                    "POST configs",
                    "type",
                    "topic",
                    "name",
                    "tuned",
                    "key",
                    "segment.jitter.ms",
                    "value",
                    5,
                    "remove",
                    remove);
            await(
                    "the source",
                    () -> admin.column(
                                    "source", "GET configs", "type", "topic", "name", "tuned", "q", "segment.jitter.ms")
                            .getFirst()
                            .equals(remove ? "DEFAULT_CONFIG" : "DYNAMIC_TOPIC_CONFIG"));
            admin.json(
                    "POST quotas",
                    "user",
                    "k",
                    "client-id",
                    "<default>",
                    "key",
                    "producer_byte_rate",
                    "value",
                    "1,024",
                    "remove",
                    remove);
            await(
                    "the quota",
                    () -> admin.column("value", "GET quotas").equals(remove ? List.of() : List.of("1024.0")));
        }
    }

    private static void setPassword(String user, String password, boolean remove) throws Exception {
        admin.json("POST users", "user", user, "password", password, "mechanism", "SCRAM-SHA-256", "remove", remove);
        await("the user", () -> admin.column("user", "GET users").contains(user) != remove);
    }

    private static void allowReading(boolean remove) throws Exception {
        admin.json(
                "POST acls",
                "principal",
                "User:grete",
                "host",
                "*",
                "permission",
                "allow",
                "operation",
                "read",
                "type",
                "topic",
                "pattern",
                "literal",
                "name",
                "hers",
                "remove",
                remove);
        await("the ACL", () -> admin.column("name", "GET acls", "q", "grete").isEmpty() == remove);
    }

    @Test
    void aclsApplyPerUserAndUnauthenticatedRequestsAreRejected() throws Exception {
        String password = " \"; \\ ${x} ž";
        create("hers");
        create("his");
        fill("hers", 1, 1);
        setPassword("grete", password, false);
        allowReading(false);
        var grete = new ConsoleHttpClient(cluster.url());
        assertEquals(401, grete.status("GET topics"));
        assertTrue(grete.signIn("grete", password)
                .headers()
                .allValues("Set-Cookie")
                .toString()
                .contains("HttpOnly; SameSite=Strict"));
        await(
                "what the administrator sees",
                () -> admin.column("name", "GET topics").contains("his"));
        assertEquals(List.of("hers"), grete.column("name", "GET topics"));
        assertEquals(List.of("0"), grete.column("offset", "POST messages", "topic", "hers"));
        assertEquals(403, grete.status("POST messages", "topic", "his"));
        assertEquals(403, grete.status("POST produce", "topic", "hers"));
        assertEquals(403, grete.status("POST topics", "topic", "more"));
        assertEquals(403, grete.status("GET acls"));
        allowReading(true);
        assertEquals(403, grete.status("POST messages", "topic", "hers"));
        grete.json("POST sign-out");
        assertEquals(401, grete.status("GET topics"));
    }

    /** Runs a console in this process, to control its clock. */
    @Test
    void sessionEndsWithItsPasswordAndFailedLoginsAreRateLimited() throws Exception {
        var nowMs = new AtomicLong();
        try (var console = LocalConsole.start(
                Map.of("bootstrap.servers", cluster.sasl(), "security.protocol", "SASL_PLAINTEXT"),
                "SCRAM-SHA-256",
                Map.of(),
                nowMs::get)) {
            var gregor = new ConsoleHttpClient(console.url());
            setPassword("gregor", "right", false);
            for (int i = 0; i < LoginThrottle.PER_USER.burst(); i++) {
                assertEquals(401, gregor.signIn("gregor", "wrong").statusCode());
            }
            assertEquals(429, gregor.signIn("gregor", "right").statusCode());
            nowMs.addAndGet(60_000);
            assertEquals(200, gregor.signIn("gregor", "right").statusCode());
            nowMs.addAndGet(60_000);
            assertEquals(200, gregor.status("GET topics"));
            setPassword("gregor", "", true);
            nowMs.addAndGet(60_000);
            assertEquals(401, gregor.status("GET topics"));
        }
    }
}
