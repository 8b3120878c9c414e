package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.AuthorizingTestNode.produce;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.control.metadata.Endpoint;
import io.odradek.wire.message.AppendSchemasRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteAclsResponse;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeAclsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.plugin.AuthorizerPlugin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PluginAuthorizerTest {
    private static final String ANNA = "User:anna";

    /** A plug-in that decides only when the test triggers it. */
    private static final class Plugin implements AuthorizerPlugin {
        final Queue<Runnable> calls = new ArrayDeque<>();
        final List<Acl> acls = new ArrayList<>();
        Predicate<Action> allows = _ -> true;
        boolean broken;

        @Override
        public void start(String clusterId, int nodeId, List<Endpoint> endpoints, String interBrokerListener) {}

        @Override
        public CompletableFuture<List<Boolean>> authorize(Requester requester, List<Action> actions) {
            var result = new CompletableFuture<List<Boolean>>();
            calls.add(() -> {
                var _ = broken
                        ? result.completeExceptionally(new IllegalStateException())
                        : result.complete(actions.stream().map(allows::test).toList());
            });
            return result;
        }

        @Override
        public CompletableFuture<List<Outcome>> createAcls(Requester requester, List<Acl> created) {
            acls.addAll(created);
            return CompletableFuture.completedFuture(
                    created.stream().map(_ -> Outcome.OK).toList());
        }

        @Override
        public CompletableFuture<List<Matches>> deleteAcls(Requester requester, List<Acl> filters) {
            List<Matches> deleted = List.of(all());
            acls.clear();
            return CompletableFuture.completedFuture(deleted);
        }

        @Override
        public CompletableFuture<Matches> describeAcls(Acl filter) {
            return CompletableFuture.completedFuture(all());
        }

        private Matches all() {
            return new Matches(
                    Outcome.OK,
                    acls.stream().map(acl -> new Match(acl, Outcome.OK)).toList());
        }
    }

    private final Plugin plugin = new Plugin();
    private final AuthorizingTestNode node =
            new AuthorizingTestNode(Authorizer.Mode.ENFORCE, new PluginAuthorizer(plugin, Map.of(), true, 10));

    private void decideAll() {
        for (Runnable call = plugin.calls.poll(); call != null; call = plugin.calls.poll()) {
            call.run();
            node.shard.run();
        }
    }

    private boolean isHandled(String principal, Request request) {
        int before = node.handled.size();
        assertFalse(node.send(principal, request), "before the plug-in has decided");
        decideAll();
        return node.handled.size() > before;
    }

    @Test
    void thePluginDecidesEveryRequestAlsoOfASuperUser() {
        assertTrue(isHandled(ANNA, produce("orders")));
        plugin.allows = _ -> false;
        assertFalse(isHandled(ANNA, produce("orders")));
        assertFalse(isHandled("User:admin", produce("orders")));
        assertTrue(node.outcomes.contains(ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }

    @Test
    void aPluginThatFailsDenies() {
        plugin.broken = true;
        assertFalse(isHandled(ANNA, produce("orders")));
    }

    @Test
    void anAlternativeActionIsDecidedInASecondCall() {
        plugin.allows = action -> action.resourceName() == null;
        assertTrue(isHandled(
                ANNA, InitProducerIdRequest.builder().transactionalId(null).build()));
    }

    @Test
    void requestsOfAConnectionKeepTheirOrderAlsoAfterAHandlerThrows() {
        node.behaviour = _ -> {
            throw new IllegalStateException("a bug in a handler, on purpose");
        };
        List<Request> sent =
                List.of(produce("orders"), ListGroupsRequest.builder().build(), produce("dlq"));
        sent.forEach(request -> assertFalse(node.send(ANNA, request)));
        decideAll();
        assertEquals(sent, node.handled);
        assertEquals(
                3,
                node.outcomes.stream()
                        .filter(ErrorCode.UNKNOWN_SERVER_ERROR::equals)
                        .count());
    }

    @Test
    void aResponseIsFilteredByThePlugin() {
        plugin.allows = action -> "mine".equals(action.resourceName());
        var mine = ListGroupsResponse.ListedGroup.builder().groupId("mine").build();
        var other = ListGroupsResponse.ListedGroup.builder().groupId("other").build();
        node.behaviour = responder -> responder.reply(
                ListGroupsResponse.builder().groups(List.of(mine, other)).build());
        assertTrue(node.send(ANNA, ListGroupsRequest.builder().build()));
        decideAll();
        assertEquals(List.of(ListGroupsResponse.builder().groups(List.of(mine)).build()), node.outcomes);
    }

    @Test
    void replicationDoesNotWaitForThePlugin() {
        String broker = node.register(2, new UUID(7, 7));
        assertTrue(node.send(
                "User:ANONYMOUS",
                AuthorizingTestNode.INTERNAL,
                broker,
                FetchRequest.builder().replicaId(2).build()));
        assertEquals(0, plugin.calls.size());
    }

    @Test
    void brokersReadAndConditionallyAppendSchemasWithoutThePlugin() {
        plugin.allows = _ -> false;
        String broker = node.register(2, new UUID(7, 7));
        for (String topic : List.of(SchemasTopic.NAME, "orders")) {
            Request append = topic.equals(SchemasTopic.NAME)
                    ? AppendSchemasRequest.builder().build()
                    : produce(topic);
            Request fetch = FetchRequest.builder()
                    .topics(List.of(
                            FetchRequest.FetchTopic.builder().topic(topic).build()))
                    .build();
            for (Request request : List.of(append, fetch)) {
                assertEquals(
                        topic.equals(SchemasTopic.NAME),
                        node.send("User:ANONYMOUS", AuthorizingTestNode.INTERNAL, broker, request));
                assertEquals(0, plugin.calls.size());
                assertFalse(isHandled(ANNA, request));
            }
        }
        assertFalse(node.send("User:ANONYMOUS", AuthorizingTestNode.INTERNAL, broker, produce(SchemasTopic.NAME)));
    }

    @Test
    void aConsumerGetsNoFetchSession() {
        var topic = FetchRequest.FetchTopic.builder().topic("orders").build();
        assertTrue(isHandled(
                ANNA,
                FetchRequest.builder().sessionEpoch(0).topics(List.of(topic)).build()));
        assertEquals(-1, ((FetchRequest) node.handled.getFirst()).sessionEpoch());
    }

    @Test
    void theTopicsOfAShareSessionAreDecidedForEveryFetch() {
        var next = ShareFetchRequest.builder()
                .groupId("g")
                .memberId("m")
                .shareSessionEpoch(1)
                .build();
        assertFalse(isHandled(ANNA, next));
        assertEquals(ErrorCode.SHARE_SESSION_NOT_FOUND, node.outcomes.getFirst());
        var topic = ShareFetchRequest.FetchTopic.builder()
                .topicId(AuthorizingTestNode.ORDERS)
                .build();
        assertTrue(isHandled(
                ANNA,
                next.toBuilder().shareSessionEpoch(0).topics(List.of(topic)).build()));
        assertTrue(isHandled(ANNA, next));
        assertTrue(node.contexts.getLast().permissions().mayRead("orders"));
        assertFalse(node.contexts.getLast().permissions().mayRead("dlq"));
        plugin.allows = action -> action.resourceType() == AclResourceType.GROUP.code();
        assertTrue(isHandled(ANNA, next));
        assertFalse(node.contexts.getLast().permissions().mayRead("orders"));
    }

    @Test
    void regexTopicsAreDecidedInTheBackgroundAndRefreshed() {
        assertTrue(isHandled(
                ANNA, ConsumerGroupHeartbeatRequest.builder().groupId("g").build()));
        TopicPermissions permissions = node.contexts.getLast().permissions();
        List<String> topics = List.of("dlq", "orders");
        plugin.allows = action -> "orders".equals(action.resourceName());
        Object undecided = permissions.version();
        assertNull(permissions.describable(topics));
        decideAll();
        Object decided = permissions.version();
        assertNotSame(undecided, decided);
        assertEquals(List.of("orders"), permissions.describable(topics));

        plugin.allows = _ -> true;
        node.shard.advanceMs(30_000);
        assertSame(decided, permissions.version());
        decideAll();
        assertNotSame(decided, permissions.version());
        assertEquals(topics, permissions.describable(topics));
    }

    @Test
    void regexTopicsAreDecidedForAnyNumberOfClients() {
        List<String> topics = List.of("orders");
        for (int i = 0; i < 10_000; i++) {
            assertTrue(isHandled(
                    "User:" + i,
                    ConsumerGroupHeartbeatRequest.builder().groupId("g").build()));
            assertNull(node.contexts.getLast().permissions().describable(topics));
        }
        decideAll();

        assertTrue(isHandled(
                "User:0", ConsumerGroupHeartbeatRequest.builder().groupId("g").build()));
        assertEquals(topics, node.contexts.getLast().permissions().describable(topics));
    }

    @Test
    void theCreationOfInternalStreamsTopicsIsDecidedOnDemand() {
        assertTrue(isHandled(
                ANNA, StreamsGroupHeartbeatRequest.builder().groupId("g").build()));
        TopicPermissions permissions = node.contexts.getLast().permissions();
        plugin.allows = action -> "g-changelog".equals(action.resourceName());
        List<String> topics = List.of("g-changelog", "other");
        List<String> creatable = new ArrayList<>();
        permissions.decideCreation(
                topics, () -> topics.stream().filter(permissions::mayCreate).forEach(creatable::add));
        decideAll();
        assertEquals(List.of("g-changelog"), creatable);
    }

    @Test
    void aclsAreCreatedDescribedAndDeletedInThePlugin() {
        var acl = new CreateAclsRequest.AclCreation((byte) 2, "orders", (byte) 3, ANNA, "*", (byte) 3, (byte) 3);
        assertFalse(isHandled(ANNA, new CreateAclsRequest(List.of(acl))));
        assertEquals(List.of(new AuthorizerPlugin.Acl(2, "orders", 3, ANNA, "*", 3, 3)), plugin.acls);
        assertFalse(isHandled(ANNA, DescribeAclsRequest.builder().build()));
        assertEquals(
                "orders",
                ((DescribeAclsResponse) node.outcomes.getLast())
                        .resources()
                        .getFirst()
                        .resourceName());

        var delete = new DeleteAclsRequest(
                List.of(DeleteAclsRequest.DeleteAclsFilter.builder().build()));
        plugin.allows = _ -> false;
        assertFalse(isHandled(ANNA, delete));
        assertEquals(1, plugin.acls.size());
        plugin.allows = _ -> true;
        assertFalse(isHandled(ANNA, delete));
        assertEquals(
                ANNA,
                ((DeleteAclsResponse) node.outcomes.getLast())
                        .filterResults()
                        .getFirst()
                        .matchingAcls()
                        .getFirst()
                        .principal());
    }

    @Test
    void whatIsUndecidedAfterTheLastCallIsDenied() {
        assertTrue(isHandled(ANNA, produce("orders")));
        var decisions = new PluginDecisions(
                new PluginAuthorizer(plugin, Map.of(), true, 10),
                node.contexts.getLast(),
                ApiKey.PRODUCE,
                () -> ClusterImage.EMPTY,
                node.outcomes::add);
        plugin.allows = action -> "t59".equals(action.resourceName());
        var evaluations = new AtomicInteger();

        // Each denial reveals one more alternative.
        decisions.evaluate(
                permissions -> {
                    evaluations.incrementAndGet();
                    return IntStream.range(0, 60)
                            .anyMatch(i ->
                                    permissions.has(new AclAction(AclOperation.WRITE, AclResourceType.TOPIC, "t" + i)));
                },
                node.outcomes::add);
        decideAll();

        assertEquals(List.of(false), node.outcomes);
        assertEquals(6 + 1, evaluations.get());
    }
}
