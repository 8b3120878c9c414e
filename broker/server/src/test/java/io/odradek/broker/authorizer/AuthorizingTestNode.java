package io.odradek.broker.authorizer;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.broker.support.ManualShard;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.metadata.ClusterRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.frame.BrokerTokens;
import io.odradek.wire.message.ProduceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Authorization guards in front of handlers that record their requests, with metadata that the test can change. */
public final class AuthorizingTestNode {
    public static final String INTERNAL = "INTERNAL";
    static final UUID ORDERS = new UUID(1, 1);
    static final UUID DEAD_LETTERS = new UUID(1, 2);

    final ManualShard shard = new ManualShard();
    public final List<Request> handled = new ArrayList<>();
    public final List<RequestContext> contexts = new ArrayList<>();

    /** Errors, responses and {@code closed}. */
    public final List<Object> outcomes = new ArrayList<>();

    /** What the handlers do instead of {@link Responder#noReply}. */
    Consumer<Responder> behaviour = Responder::noReply;

    private static final String TOKEN = "token:";

    private ClusterImage image = ClusterImage.EMPTY;
    private final ApiGuards guards;

    /** Creates a node whose inter-broker listener is plaintext. */
    public AuthorizingTestNode(Authorizer.Mode mode, @Nullable PluginAuthorizer plugin) {
        var policy = new Authorizer.Policy(Set.of("User:admin"), false, "User:ANONYMOUS"::equals, INTERNAL);
        guards = new ApiGuards(new Authorizer(policy, mode, () -> image, plugin), false);
        apply(MetadataRecord.newBuilder()
                .setCluster(ClusterRecord.newBuilder().setClusterId("cluster"))
                .build());
        addTopic(ORDERS, "orders");
        addTopic(DEAD_LETTERS, "dlq");
        apply(ImageRecords.config(ConfigResource.topic("dlq"), TopicKeys.DEAD_LETTER_QUEUE_ENABLE.name(), "true"));
    }

    private void addTopic(UUID id, String name) {
        var partition = new PartitionImage(
                0, List.of(1), List.of(1), List.of(), List.of(), List.of(), List.of(), 1, 0, 0, false);
        image = image.apply(
                1, 1, ImageRecords.topic(new TopicImage(id, name, org.pcollections.TreePVector.singleton(partition))));
    }

    public void apply(MetadataRecord record) {
        image = image.apply(image.offset() + 1, 1, List.of(record));
    }

    public void add(Acl acl) {
        apply(AccessRecords.acl(new UUID(2, image.offset()), acl));
    }

    /** Returns a client id whose requests carry the broker's token. */
    public String register(int id, UUID incarnation) {
        var endpoint = new BrokerImage.Endpoint(INTERNAL, "host", 9092, "PLAINTEXT");
        apply(ImageRecords.broker(new BrokerImage(id, 1, incarnation, List.of(endpoint), "", false, false, List.of())));
        return withToken(incarnation);
    }

    public static String withToken(UUID incarnation) {
        return TOKEN + BrokerTokens.of(incarnation);
    }

    /** The token in the header of a request from this client id. */
    public static @Nullable UUID tokenOf(String clientId) {
        return clientId.startsWith(TOKEN) ? UUID.fromString(clientId.substring(TOKEN.length())) : null;
    }

    /** Returns whether the handler has received a request by now. */
    public boolean send(String principal, String listener, String clientId, Request request) {
        int before = handled.size();
        var context = new RequestContext(
                (short) 9,
                clientId,
                "10.0.0.1",
                principal,
                false,
                listener,
                shard,
                ClientSoftware.UNKNOWN,
                null,
                TopicPermissions.ALL,
                null,
                tokenOf(clientId));
        guards.around(new Recorder(request.apiKey())).handle(context, request, new Responder() {
            @Override
            public void reply(Response response) {
                outcomes.add(response);
            }

            @Override
            public void noReply() {}

            @Override
            public void close(String reason) {
                outcomes.add("closed: " + reason);
            }
        });
        shard.run();
        return handled.size() > before;
    }

    public boolean send(String principal, Request request) {
        return send(principal, "CLIENTS", "client", request);
    }

    public static ProduceRequest produce(String topic) {
        return ProduceRequest.builder()
                .topicData(List.of(
                        ProduceRequest.TopicProduceData.builder().name(topic).build()))
                .build();
    }

    private final class Recorder implements ApiHandler<Request> {
        private final ApiKey key;

        Recorder(ApiKey key) {
            this.key = key;
        }

        @Override
        public ApiKey key() {
            return key;
        }

        @Override
        public short minVersion() {
            return 0;
        }

        @Override
        public short maxVersion() {
            return 9;
        }

        @Override
        public void handle(RequestContext context, Request request, Responder responder) {
            handled.add(request);
            contexts.add(context);
            behaviour.accept(responder);
        }

        @Override
        public Optional<Response> failure(RequestContext context, Request request, ErrorCode error, String message) {
            outcomes.add(error);
            return Optional.empty();
        }
    }
}
