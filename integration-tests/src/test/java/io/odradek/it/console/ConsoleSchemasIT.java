package io.odradek.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.odradek.it.console.Chromium.field;
import static io.odradek.it.console.Chromium.press;
import static io.odradek.it.console.ConsoleCluster.ADMIN;
import static io.odradek.it.console.ConsoleCluster.DEADLINE;
import static io.odradek.it.console.ConsoleCluster.PASSWORD;
import static io.odradek.tools.cli.Json.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.odradek.it.Keytool;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.Soak;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.Tools;
import io.odradek.it.schemas.RestClient;
import io.odradek.tools.cli.Json;
import io.odradek.tools.schemas.RegistryTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the web console and the console commands on a secured node, whose registry uses https with a certificate for
 * another host name.
 */
@ExtendWith(LogTails.class)
@SuppressWarnings("NullAway.Init") // JUnit starts the cluster.
@SideBySide
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsoleSchemasIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";
    private static final String STORE_PASSWORD = "secret1";
    private static final String ADDRESS = """
            {"type":"record","name":"Address","namespace":"shop","fields":[{"name":"city","type":"string"}]}""";
    private static final String ORDER = """
            {"type":"record","name":"Order","namespace":"shop","doc":"%s","fields":[{"name":"id","type":"%s"},\
            {"name":"to","type":"shop.Address"}%s]}""";
    private static final String PROTO =
            "syntax = \"proto3\"; package shop; message Cart {} message Item { string sku = 1; }";
    private static final String NOTE = """
            {"type":"object","properties":{"text":{"type":"string"}},"required":["text"]}""";

    @TempDir
    private static Path directory;

    @AutoClose
    private static ConsoleCluster cluster;

    private static RestClient registry;
    private static ConsoleHttpClient admin;
    private static Path registryProperties;

    @BeforeAll
    static void start() throws Exception {
        String store = directory.resolve("node.p12").toString();
        Keytool.run(List.of(
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=elsewhere.test",
                "-keystore",
                store,
                "-storepass",
                STORE_PASSWORD));
        String url = "https://127.0.0.1:" + Ports.free();
        cluster = ConsoleCluster.start(
                "console-schemas",
                1,
                "256m",
                spec -> spec.withoutJvmReuse()
                        .with("schema.registry.listener", url)
                        .with("schema.registry.authentication.listener", "NAMED")
                        .with("ssl.keystore.location", store)
                        .with("ssl.keystore.password", STORE_PASSWORD)
                        .with("share.coordinator.state.topic.replication.factor", "1")
                        .with("share.coordinator.state.topic.min.isr", "1")
                        .with("share.coordinator.state.topic.num.partitions", "1")
                        .with(
                                "listener.name.named.plain.sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required user_%s=\"%s\" user_ann=\"a:b c\";"
                                        .formatted(ADMIN, PASSWORD)));
        var tls = Map.of(
                "ssl.truststore.location", store,
                "ssl.truststore.password", STORE_PASSWORD,
                "ssl.endpoint.identification.algorithm", "");
        List<String> lines = new ArrayList<>(
                List.of("schema.registry.url=" + url, "basic.auth.user.info=" + ADMIN + ":" + PASSWORD));
        tls.forEach((key, value) -> lines.add("schema.registry." + key + "=" + value));
        registryProperties = Files.write(directory.resolve("registry.properties"), lines);
        registry = new RestClient(url).tls(RegistryTls.context(tls, null)).basic(ADMIN, PASSWORD);
        Await.until(
                "the registry has loaded",
                DEADLINE,
                () -> registry.get("/subjects").status() == 200);
        admin = cluster.admin();
        fillOrders();
    }

    /** The records are written out byte by byte, so that the decoder is not only checked against its own encoder. */
    private static void fillOrders() throws Exception {
        assertEquals(1, registry.register("orders-key", "AVRO", "\"string\""));
        assertEquals(2, registry.register("common%2Faddress", "AVRO", ADDRESS));
        var references = List.of(object("name", "shop.Address", "subject", "common/address", "version", 1));
        for (String text : List.of(
                ORDER.formatted(MARKUP, "int", ""),
                ORDER.formatted(MARKUP, "long", ",{\"name\":\"note\",\"type\":\"string\",\"default\":\"\"}"))) {
            registry.post(
                            "/subjects/orders-value/versions",
                            Json.write(object("schema", text, "references", references)))
                    .ok();
        }
        assertEquals(5, registry.register("items", "PROTOBUF", PROTO));
        assertEquals(6, registry.register("orders-Note", "JSON", NOTE));
        assertEquals(1, registry.register(":.mirror:orders-value", "AVRO", "\"int\""));
        String guid = registry.get("/schemas/ids/6")
                .ok()
                .getAsJsonObject()
                .get("guid")
                .getAsString();

        cluster.nodes().createTopic("orders", 1, 1, Map.of());
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(cluster.nodes().client(Map.of()), bytes, bytes)) {
            var note = new ProducerRecord<byte[], byte[]>(
                    "orders", Json.write(object("text", MARKUP)).getBytes(UTF_8));
            note.headers().add("__value_schema_id", hex("01" + guid.replace("-", "")));
            for (var record : List.of(
                    new ProducerRecord<>("orders", hex("0000000001 046b31"), hex("0000000003 f2c001 0842726e6f")),
                    new ProducerRecord<byte[], byte[]>("orders", hex("0000000005 0202 0a026131")),
                    note,
                    new ProducerRecord<byte[], byte[]>("orders", hex("0000000063 00")),
                    new ProducerRecord<byte[], byte[]>("orders", hex("0000000003 02")),
                    new ProducerRecord<byte[], byte[]>("orders", "plain".getBytes(UTF_8)))) {
                producer.send(record).get();
            }
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    /** Follows the steps of a search, each of which ends after a second. */
    private static List<String> found(ConsoleHttpClient client, String column, String filter, String text)
            throws Exception {
        List<String> cells = new ArrayList<>();
        Object rest = "";
        do {
            Map<?, ?> step =
                    client.json("POST messages", "topic", "orders", "from", "oldest", "spans", rest, filter, text);
            ((List<?>) requireNonNull(step.get("rows")))
                    .forEach(row -> cells.add(String.valueOf(((Map<?, ?>) row).get(column))));
            rest = requireNonNull(step.get("rest"));
        } while (!rest.equals(""));
        return cells;
    }

    private static void assertContains(String expected, Object actual) {
        assertTrue(actual.toString().contains(expected), () -> expected + " is not in " + actual);
    }

    @Test
    @Order(1)
    void recordsAreDecodedAndSearched() throws Exception {
        List<String> values = found(admin, "value", "contains", "");
        assertAll(
                () -> assertContains(
                        "decoded={\"id\":12345,\"to\":{\"city\":\"Brno\"}}, schema={id=3, type=AVRO, subject=orders-value, version=1}",
                        values.get(0)),
                () -> assertContains("decoded={\"sku\":\"a1\"}, schema={id=5, type=PROTOBUF", values.get(1)),
                () -> assertContains("type=JSON, subject=orders-Note", values.get(2)),
                () -> assertContains("malformed=schema 99: not found", values.get(3)),
                () -> assertContains("malformed=schema 3: field to.city", values.get(4)),
                () -> assertEquals("{size=5, base64=cGxhaW4=}", values.get(5)),
                () -> assertEquals(List.of("0"), found(admin, "offset", "contains", "\"id\":12345")),
                () -> assertEquals(List.of("5"), found(admin, "offset", "contains", "plain")),
                () -> assertEquals(List.of("0"), found(admin, "offset", "key", "k1")),
                () -> assertEquals(List.of("0"), found(admin, "offset", "key", " \"k1\" ")),
                () -> assertEquals(List.of(), found(admin, "offset", "key", "k")),
                () -> assertFalse(
                        found(admin, "value", "valueAs", "hex").toString().contains("schema")));
    }

    @Test
    @Order(2)
    void aUserSeesOnlyWhatTheAclsAllow() throws Exception {
        var read = new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW);
        cluster.nodes()
                .admin()
                .createAcls(List.of(
                        new AclBinding(new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL), read)))
                .all()
                .get();
        var ann = new ConsoleHttpClient(cluster.url());
        assertEquals(200, ann.signIn("ann", "a:b c").statusCode());
        Await.until("the ACL", DEADLINE, () -> ann.status("POST messages", "topic", "orders") == 200);

        // The administrator's cache now has the schemas that Ann may not read.
        assertContains("decoded={\"sku\"", found(admin, "value", "contains", "").get(1));
        List<String> values = found(ann, "value", "contains", "");
        assertAll(
                () -> assertContains(
                        "decoded=\"k1\"", found(ann, "key", "contains", "").getFirst()),
                () -> assertContains("decoded={\"id\":12345", values.get(0)),
                () -> assertContains("malformed=schema 5: the schema registry denied access", values.get(1)),
                () -> assertContains(
                        "undecoded=schema",
                        ann.json("POST messages", "topic", "orders", "from", "offset", "offset", 1, "contains", "sku")),
                () -> assertEquals(List.of("orders-key", "orders-value"), ann.column("subject", "GET schemas")),
                () -> assertEquals(403, ann.status("GET subject", "subject", "items")),
                () -> assertEquals(403, ann.status("GET subject/version", "subject", "items", "version", 1)),
                () -> assertEquals(200, submit(ann, "POST subject/check", "orders-key")),
                () -> assertEquals(403, submit(ann, "POST subject/check", "items")),
                () -> assertEquals(403, submit(ann, "POST subject/register", "orders-key")),
                () -> assertEquals(
                        403, ann.status("POST subject/compatibility", "subject", "orders-key", "level", "NONE")),
                () -> assertEquals(
                        403, ann.status("POST subject/delete", "subject", "orders-key", "confirm", "orders-key")),
                () -> assertContains(
                        "Some records are not decoded: schema 5",
                        ann.json(
                                "POST messages/export",
                                "topic",
                                "orders",
                                "from",
                                "offset",
                                "offset",
                                1,
                                "format",
                                "csv")),
                () -> assertEquals(403, ann.status("POST messages/export", "topic", "_schemas", "format", "csv")),
                () -> assertEquals(401, new ConsoleHttpClient(cluster.url()).status("GET schemas")));
    }

    @Test
    @Order(4)
    void aChangeDoesNotFollowAnAlias() throws Exception {
        registry.register("real", "AVRO", "\"int\"");
        registry.register("former", "AVRO", "\"long\"");
        registry.put("/config/former", "{\"alias\":\"real\",\"compatibility\":\"NONE\"}")
                .ok();
        assertContains(
                "aliasOf=real, compatibility=BACKWARD",
                admin.json("GET subject", "subject", "former", "settings", true));
        assertContains(
                "alias of 'real'",
                admin.send("POST subject/delete", "subject", "former", "confirm", "former")
                        .body());
        assertEquals(400, admin.status("POST subject/compatibility", "subject", "former", "level", "FULL"));
        assertEquals(200, registry.get("/subjects/real/versions").status());
    }

    @Test
    @Order(4)
    void anExportReportsWhatItMisses() throws Exception {
        assertContains(
                "gaps=[Some records were searched as bytes",
                export("orders", "from", "offset", "offset", 3, "contains", "Brno"));
        assertContains(
                "undecoded=schema 99",
                admin.json("POST messages", "topic", "orders", "from", "offset", "offset", 3, "contains", "a"));

        cluster.nodes().createTopic("shrinking", 1, 1, Map.of());
        // The admin client retries until the leader has opened the log. The console's Produce does not.
        cluster.nodes()
                .admin()
                .listOffsets(Map.of(new TopicPartition("shrinking", 0), OffsetSpec.latest()))
                .all()
                .get();
        for (int i = 0; i < 3; i++) {
            admin.json("POST produce", "topic", "shrinking", "value", "v");
        }
        cluster.nodes()
                .admin()
                .deleteRecords(Map.of(new TopicPartition("shrinking", 0), RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        assertContains("gaps=[]", export("shrinking"));
        assertContains(
                "gaps=[Partition 0, offset 1: Deleted during the export., Partition 0, offsets 3 to 4: Deleted during the export.]",
                export("shrinking", "spans", "0:1-5"));
        Object otherId = requireNonNull(export("orders").get("topicId"));
        assertEquals(
                409, admin.status("POST messages/export", "topic", "shrinking", "format", "csv", "topicId", otherId));
    }

    private static Map<?, ?> export(String topic, Object... fields) throws Exception {
        return admin.json(
                "POST messages/export",
                Stream.concat(Stream.of("topic", topic, "format", "jsonl"), Stream.of(fields))
                        .toArray());
    }

    private static int submit(ConsoleHttpClient client, String request, String subject) throws Exception {
        return client.status(request, "subject", subject, "type", "AVRO", "schema", "\"bytes\"");
    }

    @Test
    @Order(2)
    void failedLoginsAtTheRegistryAndTheConsoleShareOneLimit() throws Exception {
        // A guess is allowed again every 3 s, so the console may get one or two, but not a burst of its own.

        Await.until(
                "the registry's limit",
                DEADLINE,
                () -> registry.basic("guessed", "guess-" + System.nanoTime())
                                .get("/subjects")
                                .status()
                        == 503);
        var browser = new ConsoleHttpClient(cluster.url());
        List<Integer> statuses = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            statuses.add(browser.signIn("guessed", "wrong").statusCode());
        }
        assertTrue(statuses.contains(429), statuses::toString);
    }

    @Test
    @Order(3)
    void pagesBrowseCompareAndProduce() throws Exception {
        try (var chromium = new Chromium()) {
            Page page = chromium.signedIn(cluster.url(), ADMIN, PASSWORD);
            page.keyboard().type("gs");
            assertThat(page.locator("td.name")).hasCount(6);
            Chromium.screenshot(page, "schemas-light");
            field(page, "Filter subjects").fill("ADDRESS");
            assertThat(page.locator("td.name")).hasCount(1);
            page.getByText("common/address").click();
            page.getByText("orders-value, version 2").click();
            assertThat(page.locator(".tiles")).containsText("BACKWARD");
            assertThat(page.locator(".lines")).containsText(MARKUP);
            press(page, "Compare with previous");
            assertThat(page.locator(".line.removed mark")).hasText("int");
            assertThat(page.locator(".line.added code")).hasText(new String[] {
                "{\"name\": \"id\", \"type\": \"long\"},",
                "{\"name\": \"note\", \"type\": \"string\", \"default\": \"\"}"
            });
            screenshots(page, "subject");
            assertEquals(List.of(), page.evaluate(DIFF_CHECK));

            page.navigate(cluster.url() + "#/topic?topic=orders&tab=schemas");
            assertThat(page.locator("td.name"))
                    .hasText(new String[] {":.mirror:orders-value", "orders-Note", "orders-key", "orders-value"});
            page.navigate(cluster.url() + "#/topic?topic=orders&tab=messages");
            produce(page);
            assertThat(page.locator("td.value").first()).hasText("Protobuf 5{\"sku\":\"b2\"}");
            assertThat(page.locator("td.key").first()).hasText("Avro 1\"k2\"");
            assertThat(page.locator("tbody")).containsText(MARKUP);
            Chromium.screenshot(page, "decoded-light");
            press(page, "0");
            page.getByText("orders-value, version 1").click();
            assertThat(field(page, "Version")).hasValue("1");
            assertThat(page.locator("main img")).hasCount(0);

            var schemas = new SchemaRegistrationSteps(page, cluster, registry);
            var fields = new MessageFieldSteps(page, cluster, admin);
            var typed = new TypedValueSteps(page, cluster, admin);
            fields.createRecords(registry);
            typed.createRecords(registry);
            assertAll(
                    schemas::theRegistrysTopicIsInternal,
                    schemas::registerASubject,
                    schemas::checkAndRegisterAVersion,
                    schemas::setTheLevelAndDelete,
                    typed::filtersCompareWhatValuesMean,
                    typed::mistakesGetANotice,
                    typed::exportTheSearch,
                    fields::keysAreShownWhole,
                    fields::filterAndChooseColumns,
                    fields::tailWithTheFilter);
            screenshots(page, "fields");
        }
    }

    private static void produce(Page page) {
        press(page, "Produce");
        field(page, "Key as").selectOption("schema");
        field(page, "Key").fill("\"k2\"");
        field(page, "Value as").selectOption("schema");
        field(page, "Value version").selectOption("1");
        field(page, "Value").fill("{\"id\": 1,\n \"to\": {\"city\": 7}}");
        press(page, "Send");
        assertThat(page.locator("dialog [role=alert]")).containsText("version 1 of orders-value: field to.city");
        Chromium.screenshot(page, "produce-light");
        field(page, "Value subject").fill("items");
        field(page, "Value message type").selectOption("shop.Item");
        field(page, "Value").fill("{\"sku\": \"b2\"}");
        press(page, "Send");
    }

    private static void screenshots(Page page, String name) {
        Chromium.screenshot(page, name + "-light");
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
        assertThat(page.locator("html")).hasAttribute("data-bs-theme", "dark");
        Chromium.screenshot(page, name + "-dark");
        page.setViewportSize(390, 844);
        assertEquals(true, page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
        Chromium.screenshot(page, name + "-phone");
        page.setViewportSize(1280, 720);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    }

    /** Returns the pairs of texts, of all up to 6 lines long, whose diff does not restore both or is not a shortest one. */
    private static final String DIFF_CHECK = """
            async () => {
              const { diff } = await import('./parts/diff.js');
              const texts = Array.from({ length: 127 }, (_, i) => [...(i + 1).toString(2).slice(1)]);
              const common = (a, b) => a.reduce((last, x) => b.reduce(
                (row, y, j) => [...row, x === y ? last[j] + 1 : Math.max(row[j], last[j + 1])], [0]), Array(b.length + 1).fill(0)).at(-1);
              const without = (rows, kind) => rows.filter((row) => row.kind !== kind).map((row) => row.text).join();
              return texts.flatMap((a) => texts.filter((b) => {
                const rows = diff(a, b);
                return without(rows, 'added') !== a.join() || without(rows, 'removed') !== b.join()
                  || rows.length !== a.length + b.length - common(a, b);
              }).map((b) => `${a} to ${b}`)).slice(0, 5);
            }""";

    private static Command command(String script, String topic, String... args) {
        List<String> all = new ArrayList<>(List.of("--topic", topic));
        all.addAll(List.of(
                script.contains("producer") ? "--reader-config" : "--formatter-config", registryProperties.toString()));
        all.addAll(List.of(args));
        return Tools.scriptsOf(cluster.nodes()).command(script, all.toArray(String[]::new));
    }

    @Test
    @Order(4)
    void commandsWriteAndReadEveryFormat() throws Exception {
        cluster.nodes().createTopic("typed", 1, 1, Map.of());
        var avro = command(
                        "kafka-avro-console-producer",
                        "typed",
                        "--property=value.schema=" + ADDRESS,
                        "--property=parse.key=true",
                        "--property=key.schema.id=1")
                .input("\uFEFF\"k\"\t{\"city\":\"Plzeň\"}\r\n\r\n\"k\"\t{\"city\":1}\r\n")
                .run();
        assertEquals(1, avro.status(), avro::toString);
        assertContains("The value on line 3 does not match its schema: field city", avro.err());
        var protobuf = command(
                        "kafka-protobuf-console-producer.sh",
                        "typed",
                        "--property=value.schema.file=" + Files.writeString(directory.resolve("shop.proto"), PROTO),
                        "--property=value.subject.name.strategy=RecordNameStrategy",
                        "--property=value.schema.full.name=shop.Item")
                .input("{\"sku\":\"c3\"}\n")
                .run();
        assertEquals("", protobuf.ok() + protobuf.err());
        command(
                        "kafka-json-schema-console-producer.sh",
                        "typed",
                        "--property=value.schema.id=6",
                        "--property=value.schema.id.serializer=HeaderSchemaIdSerializer")
                .input("{\"text\":\"t\"}\n")
                .run()
                .ok();

        var read = command(
                        "kafka-protobuf-console-consumer",
                        "typed",
                        "--partition=0",
                        "--from-beginning",
                        "--max-messages=3",
                        "--property=print.key=true",
                        "--property=print.schema.ids=true")
                .run();
        assertEquals(
                "\"k\"\t1\t{\"city\":\"Plzeň\"}\t2\nnull\tnull\t{\"sku\":\"c3\"}\t5\nnull\tnull\t{\"text\":\"t\"}\tGUID\n",
                read.ok().replaceFirst("[0-9a-f-]{36}", "GUID"));
        assertEquals("Processed a total of 3 messages\n", read.err());

        var mixed = command(
                        "kafka-console-consumer.sh",
                        "orders",
                        "--partition=0",
                        "--offset=1",
                        "--max-messages=5",
                        "--skip-message-on-error")
                .run();
        assertEquals("{\"sku\":\"a1\"}\n{\"text\":\"" + MARKUP + "\"}\nplain\n", mixed.ok());
        assertContains("offset 3: schema 99: not found", mixed.err());

        assertEquals(
                200,
                admin.status(
                        "POST configs",
                        "type",
                        "group",
                        "name",
                        "crew",
                        "key",
                        "share.auto.offset.reset",
                        "value",
                        "earliest"));
        var shared = command(
                        "kafka-console-share-consumer.sh",
                        "typed",
                        "--group=crew",
                        "--max-messages=1",
                        "--formatter=io.confluent.kafka.formatter.AvroMessageFormatter")
                .run();
        assertEquals("{\"city\":\"Plzeň\"}\n", shared.ok());
    }

    private static void restart(UnaryOperator<String> change) throws Exception {
        var node = cluster.nodes().node(1);
        node.stop(DEADLINE);
        Path file = node.config().file();
        Files.writeString(
                file, change.apply(Files.readString(file).replaceAll("(?m)^(console\\.)?schema\\.registry\\..*", "")));
        node.start();
        Await.until("the console", DEADLINE, () -> admin.signIn(ADMIN, PASSWORD).statusCode() == 200);
        Await.until(
                "the topic",
                DEADLINE,
                () -> !found(admin, "offset", "contains", "plain").isEmpty());
    }

    @Test
    @Order(5)
    @Soak // RegistryConnectorTest covers the credentials.
    void anExternalRegistryGetsNoPasswordAndIsPaged() throws Exception {
        String subjects = Json.write(IntStream.range(0, 100_000)
                .mapToObj("team.events.number-%06d-value"::formatted)
                .toList());
        Set<String> authorizations = ConcurrentHashMap.newKeySet();
        var external =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    authorizations.add(
                            String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                    boolean isList = exchange.getRequestURI().getPath().equals("/subjects");
                    respond(exchange, isList ? 200 : 404, isList ? subjects : "{\"error_code\":40401}");
                });
        external.start();
        try {
            restart(text -> text + "console.schema.registry.url=localhost:"
                    + external.getAddress().getPort() + "\n");
            assertEquals(100_000L, admin.json("GET schemas").get("total"));
            assertEquals(
                    "team.events.number-099999-value",
                    admin.column("subject", "GET schemas", "page", 3999).getLast());
            assertEquals(
                    10,
                    admin.column("subject", "GET schemas", "q", "TEAM -05432").size());
            assertEquals(Set.of("null"), authorizations);
        } finally {
            external.stop(0);
        }
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Test
    @Order(6)
    void withoutARegistryNothingIsDecodedOrLoaded() throws Exception {
        restart(text -> text);
        assertEquals(
                "{size=6, base64=AAAAAAMC}",
                found(admin, "value", "contains", "").get(4));
        assertFalse(admin.json("GET session").containsKey("schemas"));
        assertEquals(404, admin.status("GET schemas"));
        assertEquals(400, admin.status("POST produce", "topic", "orders", "valueAs", "schema"));
        String classes = Command.of(
                        System.getProperty("java.home") + "/bin/jcmd",
                        String.valueOf(cluster.nodes().node(1).pid()),
                        "VM.class_hierarchy")
                .run()
                .ok();
        assertTrue(classes.contains("io.odradek.http.console.messages.RecordDecoder"));
        assertFalse(classes.contains("io.odradek.schemas."));
    }
}
