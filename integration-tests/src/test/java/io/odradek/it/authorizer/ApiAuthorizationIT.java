package io.odradek.it.authorizer;

import static org.apache.kafka.common.acl.AclOperation.*;
import static org.apache.kafka.common.resource.ResourceType.*;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sends every API's request as users with different permissions. What each user is denied or not shown must match
 * {@code rights/apache-kafka.txt}, which was recorded from Apache Kafka 4.4.0. To record it again, start Apache Kafka
 * with {@link #settings} and a {@code delegation.token.secret.key}, and pass its port as {@code -Drights.record}.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ApiAuthorizationIT {
    private static final Path EXPECTED = Path.of("src/test/resources/rights/apache-kafka.txt");
    private static final Pattern RESPONSE_FIELD =
            Pattern.compile("(\\w*[eE]rrorCode|\\w*[aA]uthorizedOperations)=(-?\\d+)|(\\w+)='([^']*)'");
    private static final Set<String> NAMES =
            Set.of("name", "topic", "topicName", "groupId", "transactionalId", "key", "resourceName", "principalName");

    /**
     * The authorization error codes for topic, group, transactional id, cluster and delegation token, and
     * DELEGATION_TOKEN_OWNER_MISMATCH.
     */
    private static final Set<Integer> AUTHORIZATION_ERRORS = Set.of(29, 30, 31, 53, 65, 63);

    private record Grant(ResourceType type, String name, PatternType pattern, List<AclOperation> operations) {}

    private static final Map<String, List<Grant>> USERS = users();

    private static Map<String, List<Grant>> users() {
        Map<String, List<Grant>> users = new LinkedHashMap<>();
        users.put("nobody", List.of());
        users.put("reader", List.of(on(TOPIC, ProbeRequests.TOPIC, READ), on(GROUP, ProbeRequests.GROUP, READ)));
        users.put(
                "writer",
                List.of(on(TOPIC, ProbeRequests.TOPIC, WRITE), on(TRANSACTIONAL_ID, ProbeRequests.TRANSACTION, WRITE)));
        users.put(
                "looker",
                List.of(
                        on(TOPIC, ProbeRequests.TOPIC, DESCRIBE, DESCRIBE_CONFIGS),
                        on(GROUP, ProbeRequests.GROUP, DESCRIBE, DESCRIBE_CONFIGS),
                        on(TRANSACTIONAL_ID, ProbeRequests.TRANSACTION, DESCRIBE),
                        on(USER, "User:" + ProbeRequests.TOKEN_OWNER, DESCRIBE_TOKENS)));
        users.put(
                "owner",
                List.of(
                        new Grant(
                                TOPIC,
                                ProbeRequests.TOPIC,
                                PatternType.PREFIXED,
                                List.of(CREATE, DELETE, ALTER, ALTER_CONFIGS)),
                        new Grant(GROUP, ProbeRequests.GROUP, PatternType.PREFIXED, List.of(DELETE)),
                        on(USER, "User:" + ProbeRequests.TOKEN_OWNER, CREATE_TOKENS)));
        users.put(
                "watcher",
                List.of(on(CLUSTER, "kafka-cluster", DESCRIBE, DESCRIBE_CONFIGS), on(DELEGATION_TOKEN, "*", DESCRIBE)));
        users.put("keeper", List.of(on(CLUSTER, "kafka-cluster", ALTER, ALTER_CONFIGS, CREATE, DELETE)));
        users.put("broker", List.of(on(CLUSTER, "kafka-cluster", CLUSTER_ACTION, IDEMPOTENT_WRITE)));
        return users;
    }

    private static Grant on(ResourceType type, String name, AclOperation... operations) {
        return new Grant(type, name, PatternType.LITERAL, List.of(operations));
    }

    /** The JAAS configuration of a SASL_PLAINTEXT listener with the PLAIN mechanism. */
    static String settings() {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"admin\" user_admin=\"admin\" "
                + USERS.keySet().stream()
                        .map(user -> "user_%s=\"%s\"".formatted(user, user))
                        .collect(Collectors.joining(" "))
                + ";";
    }

    @Test
    void everyUserIsDeniedWhatApacheKafkaDenies() throws Exception {
        String recorded = System.getProperty("rights.record", "");
        if (!recorded.isEmpty()) {
            Files.createDirectories(Objects.requireNonNull(EXPECTED.getParent()));
            Files.write(EXPECTED, responses(Integer.parseInt(recorded)));
            return;
        }
        int port = Ports.free();
        var spec = ClusterSpec.combined("rights", 1)
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},GUARDED://127.0.0.1:" + port)
                .with("advertised.listeners", "PLAINTEXT://127.0.0.1:{port},GUARDED://127.0.0.1:" + port)
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,GUARDED:SASL_PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("listener.name.guarded.sasl.enabled.mechanisms", "PLAIN")
                .with("listener.name.guarded.plain.sasl.jaas.config", settings())
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:admin")
                .with("delegation.token.secret.key", "secret");
        try (var _ = ProcessCluster.start(spec)) {
            assertEquals(
                    String.join("\n", Files.readAllLines(EXPECTED, StandardCharsets.UTF_8)),
                    String.join("\n", responses(port)));
        }
    }

    private static List<String> responses(int port) throws Exception {
        ProbeRequests requests = prepare(port);
        List<String> lines = new ArrayList<>();
        for (var probe : requests.all().entrySet()) {
            for (String user : USERS.keySet()) {
                lines.add("%s, %s: %s"
                        .formatted(probe.getKey(), user, send(port, user, probe.getKey(), probe.getValue())));
            }
        }
        return lines;
    }

    private static ProbeRequests prepare(int port) throws Exception {
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + port,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"admin\";");
        try (var admin = Admin.create(client)) {
            List<String> names = List.of(ProbeRequests.TOPIC, ProbeRequests.HIDDEN);
            admin.createTopics(names.stream()
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get();
            List<AclBinding> acls = new ArrayList<>();
            USERS.forEach((user, grants) -> grants.forEach(grant -> {
                for (AclOperation operation : grant.operations) {
                    acls.add(new AclBinding(
                            new ResourcePattern(grant.type, grant.name, grant.pattern),
                            new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)));
                }
            }));
            admin.createAcls(acls).all().get();
            admin.alterConsumerGroupOffsets(
                            ProbeRequests.GROUP,
                            names.stream()
                                    .collect(Collectors.toMap(
                                            name -> new TopicPartition(name, 0), _ -> new OffsetAndMetadata(0))))
                    .all()
                    .get();
            initTransaction(port);
            var described = admin.describeTopics(names).allTopicNames().get();
            return new ProbeRequests(
                    id(described, ProbeRequests.TOPIC), id(described, ProbeRequests.HIDDEN), token(admin));
        }
    }

    /** Creates a token for the token owner, with the user "reader" as its renewer. */
    private static byte[] token(Admin admin) throws Exception {
        var options = new CreateDelegationTokenOptions()
                .owner(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, ProbeRequests.TOKEN_OWNER))
                .renewers(List.of(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "reader")));
        DelegationToken token =
                admin.createDelegationToken(options).delegationToken().get();
        Await.until(
                "the token is visible",
                Duration.ofSeconds(10),
                () -> admin.describeDelegationToken().delegationTokens().get().contains(token));
        return token.hmac();
    }

    private static Uuid id(Map<String, org.apache.kafka.clients.admin.TopicDescription> described, String name) {
        return Objects.requireNonNull(described.get(name)).topicId();
    }

    /** Registers the transactional id, retrying until its coordinator is available. */
    private static void initTransaction(int port) throws Exception {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(ProbeRequests.TRANSACTION)
                .setTransactionTimeoutMs(60_000);
        for (int tries = 0; tries < 100; tries++) {
            try (var connection = login(port, "admin")) {
                connection.call(
                        (short) 4,
                        new org.apache.kafka.common.message.FindCoordinatorRequestData()
                                .setKeyType((byte) 1)
                                .setCoordinatorKeys(List.of(ProbeRequests.TRANSACTION)),
                        new org.apache.kafka.common.message.FindCoordinatorResponseData());
                if (connection
                                .call((short) 4, request, new InitProducerIdResponseData())
                                .errorCode()
                        == 0) {
                    return;
                }
            }
            Thread.sleep(100);
        }
        throw new AssertionError("InitProducerId did not succeed within 10 s");
    }

    private static RawConnection login(int port, String user) throws IOException {
        var connection = new RawConnection(port);
        connection.call(
                (short) 1, new SaslHandshakeRequestData().setMechanism("PLAIN"), new SaslHandshakeResponseData());
        var response = connection.call(
                (short) 2,
                new SaslAuthenticateRequestData()
                        .setAuthBytes("\0%s\0%s".formatted(user, user).getBytes(StandardCharsets.UTF_8)),
                new SaslAuthenticateResponseData());
        assertEquals(0, response.errorCode(), user);
        return connection;
    }

    private static String send(int port, String user, String probe, ApiMessage request) throws IOException {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        short version = probe.equals("AddPartitionsToTxn 3") ? 3 : key.messageType.highestSupportedVersion(false);
        try (var connection = login(port, user)) {
            return summarize(connection
                    .call(version, request, key.messageType.newResponse())
                    .toString());
        } catch (EOFException e) {
            return "closed";
        } catch (IOException e) {
            throw new IOException("%s, sent by %s".formatted(probe, user), e);
        }
    }

    /** Extracts the parts of a response that depend on permissions. Other errors depend on the cluster's state. */
    private static String summarize(String response) {
        List<String> parts = new ArrayList<>();
        Matcher found = RESPONSE_FIELD.matcher(response);
        while (found.find()) {
            if (found.group(1) == null) {
                if (NAMES.contains(found.group(3)) && isOurs(found.group(4))) {
                    parts.add(found.group(4));
                }
            } else if (found.group(1).endsWith("perations")) {
                parts.add("operations " + found.group(2));
            } else if (AUTHORIZATION_ERRORS.contains(Integer.parseInt(found.group(2)))) {
                parts.add(found.group(1) + " " + found.group(2));
            }
        }
        return parts.stream().sorted().collect(Collectors.joining(", "));
    }

    private static boolean isOurs(String name) {
        return Stream.of(
                        ProbeRequests.TOPIC,
                        ProbeRequests.HIDDEN,
                        ProbeRequests.GROUP,
                        ProbeRequests.TRANSACTION,
                        ProbeRequests.TOKEN_OWNER)
                .anyMatch(name::startsWith);
    }
}
