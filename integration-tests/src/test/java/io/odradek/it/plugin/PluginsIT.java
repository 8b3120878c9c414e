package io.odradek.it.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One node with a plug-in for each interface, installed in {@code libs/}. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class PluginsIT {
    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String PLAIN_MODULE = SECURITY + "plain.PlainLoginModule";
    private static final String SCRAM_MODULE = SECURITY + "scram.ScramLoginModule";

    private final int port = Ports.free();
    private final List<Admin> clients = new ArrayList<>();
    private final Distribution installation;
    private final ProcessCluster cluster;

    PluginsIT(@TempDir Path home) throws IOException {
        installation = SampleInstallation.in(home);
        String handler = SamplePlugins.Passwords.class.getName();
        String teams = ",TEAMS://127.0.0.1:" + port;
        cluster = ProcessCluster.start(
                ClusterSpec.combined("plugins", 1)
                        .with("listeners", "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller}" + teams)
                        .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port}" + teams)
                        .with("inter.broker.listener.name", "PLAINTEXT")
                        .with(
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,TEAMS:SASL_PLAINTEXT")
                        .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256")
                        .with("listener.name.teams.plain.sasl.server.callback.handler.class", handler)
                        .with(
                                "listener.name.teams.plain.sasl.jaas.config",
                                PLAIN_MODULE + " required suffix=${sample:suffix};")
                        .with("listener.name.teams.scram-sha-256.sasl.server.callback.handler.class", handler)
                        .with(
                                "listener.name.teams.scram-sha-256.sasl.jaas.config",
                                SCRAM_MODULE + " required suffix=secret;")
                        .with("principal.builder.class", SamplePlugins.Members.class.getName())
                        .with("authorizer.class.name", SamplePlugins.Teams.class.getName())
                        .with("create.topic.policy.class.name", SamplePlugins.TopicNames.class.getName())
                        .with("sample.banned", "banned")
                        .with("alter.config.policy.class.name", SamplePlugins.OneCleanupPolicy.class.getName())
                        .with("config.providers", "sample")
                        .with("config.providers.sample.class", SamplePlugins.Parameters.class.getName())
                        .with("config.providers.sample.param.suffix", "secret")
                        .with("broker.rack", "${sample:loaders}")
                        .with("num.partitions", "2")
                        .with("auto.create.topics.enable", "true")
                        // Above controller.quorum.request.timeout.ms, so the broker resends while a policy hangs.
                        .with("plugin.timeout.ms", "4000"),
                installation);
    }

    @AfterAll
    void stop() {
        clients.forEach(client -> client.close(Duration.ZERO));
        cluster.close();
    }

    @Test
    void aConfigProviderRunsInItsOwnClassLoader() throws Exception {
        assertEquals(
                "plugins-false",
                cluster.admin()
                        .describeCluster()
                        .nodes()
                        .get()
                        .iterator()
                        .next()
                        .rack());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void aCallbackHandlerDecidesWhoLogsIn(String mechanism) throws Exception {
        assertEquals(
                cluster.clusterId(),
                login(mechanism, "red.anna", "red.anna-secret").get());
        failure(SaslAuthenticationException.class, login(mechanism, "red.anna", "red.anna-wrong"));
    }

    @Test
    void theAuthorizerSeesTheBuildersPrincipalOnBrokerAndController() throws Exception {
        Admin anna = member("red.anna");
        create(anna, "red-orders").get();
        failure(TopicAuthorizationException.class, create(anna, "blue-orders"));
        create(member("blue.anna"), "blue-orders").get();

        try (var producer = producer(settings("PLAIN", "red.anna", "red.anna-secret"))) {
            assertEquals(
                    0,
                    producer.send(new ProducerRecord<>("red-orders", "v")).get().offset());
            failure(TopicAuthorizationException.class, producer.send(new ProducerRecord<>("blue-orders", "v")));
        }
        Set<String> visible = anna.listTopics().names().get();
        assertTrue(visible.contains("red-orders") && !visible.contains("blue-orders"), visible::toString);
    }

    @Test
    void aclRequestsGoToTheAuthorizer() throws Exception {
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "t", PatternType.PREFIXED),
                new AccessControlEntry("Member:anna", "*", AclOperation.READ, AclPermissionType.DENY));
        failure(
                ClusterAuthorizationException.class,
                member("red.anna").createAcls(List.of(acl)).all());
        Admin admin = cluster.admin();
        admin.createAcls(List.of(acl)).all().get();
        assertEquals(
                List.of(acl),
                List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
        assertEquals(
                List.of(acl),
                List.copyOf(admin.deleteAcls(List.of(acl.toFilter())).all().get()));
        assertEquals(
                List.of(),
                List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
    }

    @Test
    void topicPolicyChecksEachTopicOfARequest() throws Exception {
        for (boolean validateOnly : new boolean[] {true, false}) {
            var results = cluster.admin()
                    .createTopics(
                            List.of(
                                    new NewTopic("banned-defaults", Optional.empty(), Optional.empty())
                                            .configs(Map.of("retention.ms", "1000")),
                                    new NewTopic("banned-assigned", Map.of(0, List.of(1))),
                                    new NewTopic("allowed", 1, (short) 1)),
                            new CreateTopicsOptions().validateOnly(validateOnly));
            assertEquals("banned: 2 1 null {retention.ms=1000}", violation(results.topicId("banned-defaults")));
            assertEquals("banned: null null {0=[1]} {}", violation(results.topicId("banned-assigned")));
            results.topicId("allowed").get();
            assertEquals(!validateOnly, topics().contains("allowed"));
        }
        assertFalse(topics().stream().anyMatch(name -> name.contains("banned")));
    }

    @Test
    void theTopicPolicyAppliesToAutoCreatedTopics() throws Exception {
        try (var producer = producer(cluster.client(Map.of("max.block.ms", "1500")))) {
            assertThrows(
                    ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("auto-banned", "v"))
                            .get());
        }
        try (var producer = producer(cluster.client(Map.of()))) {
            producer.send(new ProducerRecord<>("auto-allowed", "v")).get();
        }
        assertFalse(topics().contains("auto-banned"));
    }

    @Test
    void theConfigPolicySeesTheResultingValue() throws Exception {
        create(cluster.admin(), "cleaned").get();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "cleaned");
        for (boolean validateOnly : new boolean[] {true, false}) {
            assertEquals(
                    "cleaned may not have {cleanup.policy=delete,compact}",
                    violation(alter(topic, "cleanup.policy", "compact", OpType.APPEND, validateOnly)));
        }
        assertEquals("delete", cleanupPolicy(topic));
        alter(topic, "cleanup.policy", "compact", OpType.SET, false).get();
        assertEquals("compact", cleanupPolicy(topic));

        var both = new NewTopic("both", 1, (short) 1).configs(Map.of("cleanup.policy", "compact,delete"));
        violation(cluster.admin().createTopics(List.of(both)).all());
    }

    @Test
    void pluginThatThrowsOrHangsDeniesAndStallsNoOtherClient() throws Exception {
        List<Future<?>> logins = new ArrayList<>();
        List<Future<?>> authorizations = new ArrayList<>();
        List<Future<?>> creations = new ArrayList<>();
        for (String fault : List.of("throws", "hangs")) {
            for (String user : List.of("red.handler-" + fault, "red.builder-" + fault)) {
                logins.add(login("PLAIN", user, user + "-secret"));
            }
            authorizations.add(create(member("red.anna"), "red-authorizer-" + fault));
            creations.add(create(member("red.anna"), "red-policy-" + fault));
        }
        // Others are served meanwhile; closing the cluster fails the test if an event loop was blocked.
        login("PLAIN", "red.otto", "red.otto-secret").get();
        cluster.admin().describeMetadataQuorum().quorumInfo().get();

        logins.forEach(login -> failure(SaslAuthenticationException.class, login));
        authorizations.forEach(request -> failure(TopicAuthorizationException.class, request));
        creations.forEach(request -> assertTrue(violation(request).contains("failed or timed out")));
        assertFalse(topics().stream().anyMatch(name -> name.endsWith("throws") || name.endsWith("hangs")));
        cluster.node(1).awaitLog("Plug-in create.topic.policy.class.name=");
        assertFalse(Files.readAllLines(cluster.node(1).logFile()).stream().anyMatch(line -> line.startsWith("forged")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorizer.class.name",
                "principal.builder.class",
                "listener.name.teams.principal.builder.class",
                "listener.name.teams.plain.sasl.server.callback.handler.class",
                "create.topic.policy.class.name",
                "config.providers",
                "client.quota.callback.class"
            })
    void noClassIsTakenFromDynamicConfigs(String key) {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        failure(InvalidRequestException.class, alter(broker, key, "com.example.Custom", OpType.SET, false));
    }

    @Test
    void aPluginThatCannotBeLoadedStopsTheStart() {
        var spec = ClusterSpec.combined("plugins-missing", 1)
                .with("alter.config.policy.class.name", "com.example.Missing");
        try (var other = ProcessCluster.formatted(spec, installation)) {
            Command.Result result = Command.script(
                            installation,
                            "kafka-server-start.sh",
                            other.node(1).config().file().toString())
                    .within(Duration.ofSeconds(60))
                    .run();
            assertEquals(1, result.status(), result::toString);
            assertTrue(
                    result.err()
                            .contains(
                                    "alter.config.policy.class.name=com.example.Missing: the class was not found; put its jar into libs/"),
                    result::toString);
        }
    }

    private Map<String, Object> settings(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? PLAIN_MODULE : SCRAM_MODULE;
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "%s required username=\"%s\" password=\"%s\";".formatted(module, user, password)));
    }

    private Admin admin(String mechanism, String user, String password) {
        clients.add(Admin.create(settings(mechanism, user, password)));
        return clients.getLast();
    }

    private Admin member(String user) {
        return admin("PLAIN", user, user + "-secret");
    }

    /** The client closes once it has a result: it would otherwise keep trying, and occupy the plug-in's threads. */
    private Future<String> login(String mechanism, String user, String password) {
        Admin admin = admin(mechanism, user, password);
        return admin.describeCluster()
                .clusterId()
                .whenComplete((_, _) -> Thread.startVirtualThread(() -> admin.close(Duration.ZERO)));
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        // The default authorizeByResourceType, which idempotence needs, looks at ACLs only.
        settings.put("enable.idempotence", "false");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static Future<Void> create(Admin admin, String topic) {
        return admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all();
    }

    private Future<Void> alter(ConfigResource resource, String key, String value, OpType type, boolean validateOnly) {
        return cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), type))),
                        new AlterConfigsOptions().validateOnly(validateOnly))
                .all();
    }

    private String cleanupPolicy(ConfigResource topic) throws Exception {
        var configs =
                cluster.admin().describeConfigs(List.of(topic)).all().get().values();
        return configs.iterator().next().get("cleanup.policy").value();
    }

    private Set<String> topics() throws Exception {
        return cluster.admin().listTopics().names().get();
    }

    private static String violation(Future<?> request) {
        return failure(PolicyViolationException.class, request);
    }

    private static String failure(Class<? extends Throwable> type, Future<?> request) {
        Throwable cause = assertThrows(ExecutionException.class, request::get).getCause();
        return String.valueOf(assertInstanceOf(type, cause).getMessage());
    }
}
