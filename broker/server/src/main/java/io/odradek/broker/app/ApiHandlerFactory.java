package io.odradek.broker.app;

import io.odradek.broker.api.ApiVersionsHandler;
import io.odradek.broker.api.AutoTopicCreator;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.DescribeClusterHandler;
import io.odradek.broker.api.DescribeTopicPartitionsHandler;
import io.odradek.broker.api.FindCoordinatorHandler;
import io.odradek.broker.api.InternalTopicCreator;
import io.odradek.broker.api.MetadataHandler;
import io.odradek.broker.api.ProducerIdManager;
import io.odradek.broker.api.StreamsTopicCreator;
import io.odradek.broker.api.UnsupportedApis;
import io.odradek.broker.api.admin.AdminApis;
import io.odradek.broker.api.admin.DelegationTokenHandlers;
import io.odradek.broker.api.admin.DescribeConfigsHandler;
import io.odradek.broker.api.admin.ListConfigResourcesHandler;
import io.odradek.broker.api.admin.LogLevels;
import io.odradek.broker.api.admin.SecurityAdminApis;
import io.odradek.broker.api.group.GroupApis;
import io.odradek.broker.api.share.ShareApis;
import io.odradek.broker.api.share.ShareGroupHandlers;
import io.odradek.broker.api.share.ShareGroupOffsetsHandlers;
import io.odradek.broker.api.streams.StreamsApis;
import io.odradek.broker.api.txn.TransactionApis;
import io.odradek.broker.app.logging.FixedLogLevels;
import io.odradek.broker.coordinator.GroupConfig;
import io.odradek.broker.coordinator.ShareConfig;
import io.odradek.broker.coordinator.TransactionConfig;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.replica.EndOffsetLookup;
import io.odradek.broker.schemas.store.SchemasTopicRules;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.common.id.ReservedTopics;
import io.odradek.config.GroupKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.OperationKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.ShareKeys;
import io.odradek.config.TransactionKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.log.shard.Shard;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Creates the request handlers for all APIs that the broker serves. */
final class ApiHandlerFactory {
    private ApiHandlerFactory() {}

    /**
     * The connection to the controllers, and the components that use it to create topics.
     *
     * @param nodeId this broker's id
     * @param requestIds lets the controller recognize a retried request
     */
    record ControllerClients(
            String clusterId,
            int nodeId,
            Shard control,
            ControlTransport transport,
            RequestIdGenerator requestIds,

            MetadataOffsetWaiters waits,
            ControllerForwarder forwarder,
            InternalTopicCreator internalTopicCreator,
            StreamsTopicCreator streamsTopicCreator) {
        static ControllerClients of(
                String clusterId,
                int nodeId,
                Shard control,
                ControlTransport transport,
                RequestIdGenerator ids,
                MetadataView view,
                long timeoutMs) {
            MetadataOffsetWaiters waits = new MetadataOffsetWaiters(control, view);
            ControllerForwarder forwarder = new ControllerForwarder(transport, waits, ids, timeoutMs);
            return new ControllerClients(
                    clusterId,
                    nodeId,
                    control,
                    transport,
                    ids,
                    waits,
                    forwarder,
                    new InternalTopicCreator(forwarder),
                    new StreamsTopicCreator(forwarder));
        }
    }

    /** This broker's coordinators and share partitions. */
    record Coordination(
            Coordinators<? extends GroupRequests> groups,
            Coordinators<TransactionCoordinator> transactions,
            Coordinators<ShareCoordinator> shares,
            SharePartitionManager sharePartitions,
            EndOffsetLookup endOffsets) {}

    /**
     * @param localHandlers the handlers that access partitions or other broker-local state
     * @param coordination the targets of coordinator requests
     * @param onTopicRequested receives the topics that Metadata requests name
     */
    static HandlerRegistry all(
            BrokerConfig config,
            TopicConfigs topicConfigs,
            ControllerClients controllerClients,
            MetadataView view,
            List<? extends ApiHandler<?>> localHandlers,
            Coordination coordination,
            Consumer<String> onTopicRequested) {
        int nodeId = controllerClients.nodeId();
        Shard control = controllerClients.control();
        ControlTransport transport = controllerClients.transport();
        RequestIdGenerator requestIds = controllerClients.requestIds();
        ControllerForwarder forwarder = controllerClients.forwarder();
        ProducerIdManager ids = new ProducerIdManager(
                control,
                transport,
                requestIds,
                nodeId,
                () -> registeredEpoch(view, nodeId),
                id -> ProducerIdRanges.isOutsideOwn(view.current(), id));
        LogLevels levels = FixedLogLevels.unlessLog4j();
        List<ApiHandler<?>> handlers = new ArrayList<>(localHandlers);
        handlers.addAll(AdminApis.handlers(forwarder, levels, nodeId));
        handlers.addAll(UnsupportedApis.handlers());
        ShareGroupHandlers shareGroupHandlers =
                new ShareGroupHandlers(coordination.groups(), coordination.sharePartitions());
        ShareGroupOffsetsHandlers startOffsets = new ShareGroupOffsetsHandlers(
                shareGroupHandlers, coordination.sharePartitions(), coordination.endOffsets(), view);
        handlers.addAll(GroupApis.handlers(coordination.groups(), view, startOffsets::deleteAll));
        handlers.addAll(ShareApis.groupHandlers(shareGroupHandlers, view));
        handlers.addAll(
                ShareApis.partitionHandlers(coordination.sharePartitions(), startOffsets, coordination.shares(), view));
        handlers.addAll(StreamsApis.handlers(coordination.groups(), view, controllerClients.streamsTopicCreator()));
        InternalTopicCreator topics = controllerClients.internalTopicCreator();
        handlers.add(new FindCoordinatorHandler(view, topics, offsets(config), transactions(config), shares(config)));
        handlers.addAll(TransactionApis.handlers(coordination.transactions(), ids, view, topics, offsets(config)));
        handlers.add(new MetadataHandler(
                view,
                new AutoTopicCreator(
                        config.get(ReplicationKeys.AUTO_CREATE_TOPICS),
                        ifSet(config, ReplicationKeys.NUM_PARTITIONS),
                        ifSet(config, ReplicationKeys.REPLICATION_FACTOR),
                        forwarder,
                        predefinedTopics(config)),
                nodeId,
                onTopicRequested));
        handlers.add(new DescribeClusterHandler(view, nodeId));
        handlers.add(new DescribeTopicPartitionsHandler(view, config.get(ReplicationKeys.DESCRIBED_PARTITIONS)));
        handlers.add(new DescribeConfigsHandler(view, topicConfigs, levels, nodeId));
        handlers.add(new ListConfigResourcesHandler(view));
        handlers.addAll(SecurityAdminApis.handlers(
                forwarder, view, !config.get(SecurityKeys.AUTHORIZER).isEmpty()));
        handlers.addAll(DelegationTokenHandlers.handlers(
                forwarder,
                view,
                TokenSecret.of(config.get(SecurityKeys.TOKEN_SECRET)).orElse(null)));
        handlers.add(new ApiVersionsHandler(view, controllerClients.clusterId(), nodeId, List.copyOf(handlers)));
        return DisabledProtocolHandler.around(new HandlerRegistry(handlers), config.get(GroupKeys.PROTOCOLS));
    }

    /** A client may ask for one of these before the node has created it. */
    private static Map<String, IntFunction<CreatableTopic>> predefinedTopics(BrokerConfig config) {
        Map<String, IntFunction<CreatableTopic>> topics = new HashMap<>();
        topics.put(SchemasTopic.NAME, schemas(config)::toCreatable);
        config.get(OperationKeys.INITIAL_TOPICS).stream()
                .map(InitialTopics::parse)
                .forEach(topic -> topics.put(topic.name(), _ -> topic));
        return topics;
    }

    private static int ifSet(BrokerConfig config, ConfigKey<Integer> key) {
        return config.isSet(key) ? config.get(key) : AutoTopicCreator.CONTROLLER_DEFAULT;
    }

    static InternalTopicCreator.TopicSpec offsets(BrokerConfig config) {
        return spec(
                config,
                ReservedTopics.GROUPS,
                GroupKeys.TOPIC_PARTITIONS,
                GroupKeys.TOPIC_REPLICAS,
                GroupConfig.topicConfigs(config));
    }

    private static InternalTopicCreator.TopicSpec transactions(BrokerConfig config) {
        return spec(
                config,
                CoordinatorTopics.TRANSACTIONS,
                TransactionKeys.TOPIC_PARTITIONS,
                TransactionKeys.TOPIC_REPLICAS,
                TransactionConfig.topicConfigs(config));
    }

    static InternalTopicCreator.TopicSpec shares(BrokerConfig config) {
        return spec(
                config,
                CoordinatorTopics.SHARES,
                ShareKeys.TOPIC_PARTITIONS,
                ShareKeys.TOPIC_REPLICAS,
                ShareConfig.topicConfigs(config));
    }

    /** The schemas are replicated like the committed offsets, so that a small cluster needs no further setting. */
    static InternalTopicCreator.TopicSpec schemas(BrokerConfig config) {
        InternalTopicCreator.TopicSpec offsets = offsets(config);
        return new InternalTopicCreator.TopicSpec(
                SchemasTopic.NAME,
                1,
                offsets.replicas(),
                offsets.allowSingleReplica(),
                SchemasTopicRules.configs(offsets.replicas()),
                offsets.replicasKey());
    }

    private static InternalTopicCreator.TopicSpec spec(
            BrokerConfig config,
            String topic,
            ConfigKey<Integer> partitions,
            ConfigKey<Integer> replicas,
            Map<String, String> topicConfigs) {
        return new InternalTopicCreator.TopicSpec(
                topic,
                config.get(partitions),
                config.get(replicas),
                !config.isSet(replicas) && isOnlyController(config),
                topicConfigs,
                replicas.name());
    }

    private static boolean isOnlyController(BrokerConfig config) {
        return config.get(NodeKeys.ROLES).contains("controller")
                && config.get(NodeKeys.QUORUM_VOTERS).size() <= 1
                && config.get(NodeKeys.QUORUM_BOOTSTRAP).size() <= 1;
    }

    private static long registeredEpoch(MetadataView view, int nodeId) {
        @Nullable BrokerImage self = view.current().brokers().get(nodeId);
        return self == null ? -1 : self.epoch();
    }
}
