package io.odradek.broker.authorizer.http;

import static io.odradek.common.http.Operation.ALTER_CONFIGS;
import static io.odradek.common.http.Operation.CREATE;
import static io.odradek.common.http.Operation.DELETE;
import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.common.http.Operation.DESCRIBE_CONFIGS;
import static io.odradek.common.http.Operation.READ;
import static io.odradek.common.http.Operation.WRITE;
import static io.odradek.controller.image.AclFilter.LITERAL;
import static io.odradek.controller.image.AclFilter.PREFIXED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.PluginAuthorizer;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.common.http.ResourceType;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.plugin.AuthorizerPlugin;
import io.odradek.wire.plugin.PluginPrincipal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HttpAuthorizerTest {
    private static final int ALLOW = 3;
    private static final int DENY = 2;
    private static final int ALL = AclOperation.ALL;
    private static final Set<Operation> EVERYTHING = Set.of(Operation.values());
    private static final HttpRequester ANNA = requester("anna", "10.0.0.1");

    private ClusterImage image = ClusterImage.EMPTY;
    private HttpAuthorizer authorizer = authorizer(Authorizer.Mode.ENFORCE, false);

    @Test
    void aTopicsProducersAndConsumersCanUseItsSubjectsAndNoOthers() {
        acl(ALLOW, AclOperation.WRITE.code(), LITERAL, "out");
        acl(ALLOW, AclOperation.READ.code(), LITERAL, "in");
        acl(ALLOW, AclOperation.DESCRIBE.code(), LITERAL, "seen");
        assertEquals(Set.of(READ, WRITE, DESCRIBE, DESCRIBE_CONFIGS), on("out-value"));
        assertEquals(Set.of(READ, DESCRIBE, DESCRIBE_CONFIGS), on("in-key"));
        assertEquals(Set.of(DESCRIBE), on("seen-value"));
        for (String other : List.of("out", "out-values", "out-value-value", ":.x:out-value", "-value", "out-value\n")) {
            assertEquals(Set.of(), on(other), other);
        }
    }

    @Test
    void topicPatternsGrantOnlyTheSubjectsOfTheirTopics() {
        acl(ALLOW, ALL, PREFIXED, "s");
        acl(ALLOW, ALL, PREFIXED, "subject");
        assertEquals(EVERYTHING, on("sales-value"));
        assertEquals(Set.of(), on("orders-value"));
        acl(ALLOW, ALL, LITERAL, "*");
        assertEquals(EVERYTHING, on("orders-value"));
        assertEquals(Set.of(), on("com.example.Order"));
        assertEquals(Set.of(), on(":.x:orders-value"));
        assertEquals(Set.of(), on("subject:x-value"));
        assertFalse(allows(Permission.onRegistry(ALTER_CONFIGS)));
    }

    @Test
    void subjectsHaveLiteralPrefixedAndWildcardAcls() {
        acl(ALLOW, AclOperation.DELETE.code(), LITERAL, "subject:a");
        acl(ALLOW, ALL, PREFIXED, "subject::.team:");
        assertEquals(Set.of(DELETE, DESCRIBE), on("a"));
        assertEquals(Set.of(), on("ab"));
        assertEquals(EVERYTHING, on(":.team:"));
        assertEquals(EVERYTHING, on(":.team:b"));
        acl(ALLOW, AclOperation.ALTER_CONFIGS.code(), LITERAL, "subject:*");
        assertEquals(Set.of(ALTER_CONFIGS, DESCRIBE_CONFIGS), on("ab"));
        assertTrue(allows(Permission.onRegistry(ALTER_CONFIGS)));
    }

    @Test
    void aDenyOnTheSubjectItsTopicOrAllTopicsWins() {
        acl(ALLOW, ALL, LITERAL, "*");
        acl(ALLOW, ALL, PREFIXED, "subject:");
        acl(DENY, ALL, LITERAL, "subject:a-value");
        acl(DENY, AclOperation.WRITE.code(), LITERAL, "b");
        acl(DENY, ALL, PREFIXED, "s");
        assertEquals(Set.of(), on("a-value"));
        assertFalse(on("b-value").contains(WRITE));
        assertTrue(on("b-value").contains(READ));
        assertEquals(EVERYTHING, on("c"));
        assertFalse(allows(new Permission(READ, ResourceType.REFERENCED_SUBJECT, "a-value")));
        acl(DENY, AclOperation.DELETE.code(), LITERAL, "*");
        assertFalse(on("c").contains(DELETE));
    }

    @Test
    void aDeniedWriteGrantsNoRead() {
        acl(ALLOW, AclOperation.WRITE.code(), LITERAL, "*");
        acl(DENY, AclOperation.WRITE.code(), LITERAL, "a");
        assertEquals(Set.of(DESCRIBE), on("a-value"));
        assertTrue(allows(new Permission(READ, ResourceType.REFERENCED_SUBJECT, "a-value")));
    }

    @Test
    void everyoneIsAllowedOnlyIfNeitherResourceHasAnAcl() {
        authorizer = authorizer(Authorizer.Mode.ENFORCE, true);
        add(new Acl(2, "a", LITERAL, "User:otto", "*", ALL, ALLOW));
        add(new Acl(2, "subject:b-value", LITERAL, "User:otto", "*", ALL, ALLOW));
        assertEquals(Set.of(), on("a-value"));
        assertEquals(Set.of(), on("b-value"));
        assertEquals(EVERYTHING, on("c-value"));
        assertEquals(EVERYTHING, on("c"));
        add(new Acl(4, "kafka-cluster", LITERAL, "User:otto", "*", ALL, ALLOW));
        assertFalse(allows(Permission.onRegistry(ALTER_CONFIGS)));
    }

    @Test
    void hostsSuperUsersAndTheClusterApplyAsInKafka() {
        add(new Acl(2, "subject:a", LITERAL, "User:*", "10.0.0.0/24", ALL, ALLOW));
        Permission read = Permission.onSubject(READ, "a");
        assertTrue(allows(read));
        assertFalse(authorizer.authorize(requester("anna", "10.0.1.1"), read, "route"));
        assertTrue(authorizer.authorize(requester("admin", "10.0.1.1"), read, "route"));

        Permission create = new Permission(CREATE, ResourceType.TOPIC, "new");
        assertFalse(allows(create));
        add(new Acl(4, "kafka-cluster", LITERAL, "User:anna", "*", AclOperation.CREATE.code(), ALLOW));
        add(new Acl(4, "kafka-cluster", LITERAL, "User:anna", "*", AclOperation.ALTER_CONFIGS.code(), ALLOW));
        assertTrue(allows(create));
        assertTrue(allows(Permission.onRegistry(DESCRIBE_CONFIGS)));
        assertFalse(allows(Permission.onRegistry(DELETE)));
        assertEquals(Set.of(), on("b"));
    }

    @Test
    void auditOnlyModeDeniesAndHidesNothing() {
        authorizer = authorizer(Authorizer.Mode.AUDIT_ONLY, false);
        assertEquals(EVERYTHING, on("a"));
        assertTrue(allows(Permission.onRegistry(DELETE)));
    }

    @Test
    void aPluginsTopicPatternsGrantNoOtherSubjects() {
        Plugin plugin = usePlugin(name -> name.startsWith("s"));
        assertEquals(EVERYTHING, on("sales-value"));
        assertEquals(Set.of(), on("orders-value"));
        assertEquals("10.0.0.1", plugin.host);
        usePlugin(name -> name.equals("subject:a"));
        assertEquals(EVERYTHING, on("a"));
        assertFalse(allows(new Permission(READ, ResourceType.REFERENCED_SUBJECT, "b")));
        usePlugin(_ -> true);
        assertEquals(EVERYTHING, on("a"));
    }

    @Test
    void aLongListTakesFewCallsOfAPlugin() {
        Plugin plugin = usePlugin(name -> name.startsWith("t7"));
        List<Permission> all = IntStream.range(0, 10_000)
                .mapToObj(i -> Permission.onSubject(DESCRIBE, "t" + i + "-value"))
                .toList();
        List<Boolean> visible = authorizer.filter(ANNA, all);
        assertEquals(1_111, Collections.frequency(visible, true));
        assertTrue(visible.get(7_999));
        assertEquals(20, plugin.calls);
    }

    private Set<Operation> on(String subject) {
        return Stream.of(Operation.values())
                .filter(operation -> authorizer
                        .filter(ANNA, List.of(Permission.onSubject(operation, subject)))
                        .getFirst())
                .collect(Collectors.toSet());
    }

    private boolean allows(Permission permission) {
        return authorizer.authorize(ANNA, permission, "route");
    }

    private void acl(int permission, int operation, int pattern, String topic) {
        add(new Acl(2, topic, pattern, "User:anna", "*", operation, permission));
    }

    private void add(Acl acl) {
        image = image.apply(image.offset() + 1, 1, List.of(AccessRecords.acl(new UUID(2, image.offset()), acl)));
    }

    private HttpAuthorizer authorizer(Authorizer.Mode mode, boolean allowEveryone) {
        return new HttpAuthorizer(new Authorizer(policy(allowEveryone), mode, () -> image, null));
    }

    private Plugin usePlugin(Predicate<String> allowedNames) {
        var plugin = new Plugin(allowedNames);
        authorizer = new HttpAuthorizer(new Authorizer(
                policy(false),
                Authorizer.Mode.ENFORCE,
                () -> image,
                new PluginAuthorizer(plugin, Map.of(), false, 10)));
        return plugin;
    }

    private static Authorizer.Policy policy(boolean allowEveryone) {
        return new Authorizer.Policy(Set.of("User:admin"), allowEveryone, _ -> false, "");
    }

    private static HttpRequester requester(String user, String host) {
        return new HttpRequester(new PluginPrincipal("User", user, null), host, "CLIENTS", "SASL_SSL", "test");
    }

    private static final class Plugin implements AuthorizerPlugin {
        private final Predicate<String> allowedNames;
        int calls;
        String host = "";

        Plugin(Predicate<String> allowedNames) {
            this.allowedNames = allowedNames;
        }

        @Override
        public CompletableFuture<List<Boolean>> authorize(Requester requester, List<Action> actions) {
            calls++;
            host = requester.clientHost();
            return CompletableFuture.completedFuture(actions.stream()
                    .map(action -> allowedNames.test(Objects.requireNonNull(action.resourceName())))
                    .toList());
        }

        @Override
        public void start(String clusterId, int nodeId, List<Endpoint> endpoints, String interBrokerListener) {}

        @Override
        public CompletableFuture<List<Outcome>> createAcls(Requester requester, List<AuthorizerPlugin.Acl> acls) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<List<Matches>> deleteAcls(Requester requester, List<AuthorizerPlugin.Acl> filters) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Matches> describeAcls(AuthorizerPlugin.Acl filter) {
            throw new UnsupportedOperationException();
        }
    }
}
