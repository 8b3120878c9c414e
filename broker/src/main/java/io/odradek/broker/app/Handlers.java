package io.odradek.broker.app;

import io.odradek.broker.api.AccessApis;
import io.odradek.broker.api.AdminApis;
import io.odradek.broker.api.ApiVersionsHandler;
import io.odradek.broker.api.AutoTopics;
import io.odradek.broker.api.DescribeClusterHandler;
import io.odradek.broker.api.DescribeConfigsHandler;
import io.odradek.broker.api.DescribeTopicPartitionsHandler;
import io.odradek.broker.api.FindCoordinatorHandler;
import io.odradek.broker.api.Forwarder;
import io.odradek.broker.api.InternalTopics;
import io.odradek.broker.api.ListConfigResourcesHandler;
import io.odradek.broker.api.LogLevels;
import io.odradek.broker.api.MetadataHandler;
import io.odradek.broker.api.ProducerIdBlocks;
import io.odradek.broker.api.TokenApis;
import io.odradek.broker.api.UnsupportedApis;
import io.odradek.broker.api.WantedTopics;
import io.odradek.broker.api.group.GroupApis;
import io.odradek.broker.api.share.ShareApis;
import io.odradek.broker.api.share.ShareGroups;
import io.odradek.broker.api.share.StartOffsets;
import io.odradek.broker.api.streams.StreamsApis;
import io.odradek.broker.api.txn.TransactionApis;
import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.coordinator.GroupConfig;
import io.odradek.broker.coordinator.ShareConfig;
import io.odradek.broker.coordinator.TransactionConfig;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.ImageWaits;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIds;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.HandlerRegistry;
import io.odradek.broker.queue.Queues;
import io.odradek.broker.replica.EndOffsets;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.TokenSecret;
import io.odradek.controller.image.config.ConfigKey;
import io.odradek.controller.image.config.GroupKeys;
import io.odradek.controller.image.config.NodeKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.SecurityKeys;
import io.odradek.controller.image.config.ShareKeys;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.config.TransactionKeys;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Puts together the handlers of all APIs that the Kafka port serves. */
final class Handlers {
    private Handlers() {}

    /**
     * The way to the controllers, and who goes it to create topics.
     *
     * @param nodeId of this broker
     * @param requestIds let them know a request that is asked again
     */
    record Controllers(
            String clusterId,
            int nodeId,
            Shard control,
            ControlTransport transport,
            RequestIds requestIds,

            Forwarder forwarder,
            InternalTopics internalTopics,
            WantedTopics wantedTopics) {
        static Controllers of(
                String clusterId,
                int nodeId,
                Shard control,
                ControlTransport transport,
                RequestIds ids,
                MetadataView view,
                long timeoutMs) {
            ImageWaits waits = new ImageWaits(control, view);
            Forwarder forwarder = new Forwarder(transport, waits, ids, timeoutMs);
            return new Controllers(
                    clusterId,
                    nodeId,
                    control,
                    transport,
                    ids,
                    forwarder,
                    new InternalTopics(forwarder),
                    new WantedTopics(forwarder));
        }
    }

    /** The coordinators of this broker, and its queues. */
    record Coordination(
            Coordinators<? extends GroupRequests> groups,
            Coordinators<TransactionCoordinator> transactions,
            Coordinators<ShareCoordinator> shares,
            Queues queues,
            EndOffsets ends) {}

    /**
     * @param data the handlers that touch partitions, or other state of this broker
     * @param coordination whom requests to coordinators are put to
     */
    static HandlerRegistry all(
            BrokerConfig config,
            TopicConfigs topicConfigs,
            Controllers controllers,
            MetadataView view,
            List<? extends ApiHandler<?>> data,
            Coordination coordination) {
        int nodeId = controllers.nodeId();
        Shard control = controllers.control();
        ControlTransport transport = controllers.transport();
        RequestIds requestIds = controllers.requestIds();
        Forwarder forwarder = controllers.forwarder();
        ProducerIdBlocks ids =
                new ProducerIdBlocks(control, transport, requestIds, nodeId, () -> registeredEpoch(view, nodeId));
        LogLevels levels = new Log4jLevels();
        List<ApiHandler<?>> handlers = new ArrayList<>(data);
        handlers.addAll(AdminApis.handlers(forwarder, levels, nodeId));
        handlers.addAll(UnsupportedApis.handlers());
        ShareGroups shareGroups = new ShareGroups(coordination.groups(), coordination.queues());
        StartOffsets starts = new StartOffsets(shareGroups, coordination.queues(), coordination.ends(), view);
        handlers.addAll(GroupApis.handlers(coordination.groups(), view, starts::deleteAll));
        handlers.addAll(ShareApis.ofGroups(shareGroups, view));
        handlers.addAll(ShareApis.ofQueues(coordination.queues(), starts, coordination.shares(), view));
        handlers.addAll(StreamsApis.handlers(coordination.groups(), view, controllers.wantedTopics()));
        InternalTopics topics = controllers.internalTopics();
        handlers.add(new FindCoordinatorHandler(view, topics, offsets(config), transactions(config), shares(config)));
        handlers.addAll(TransactionApis.handlers(coordination.transactions(), ids, view, topics, offsets(config)));
        handlers.add(new MetadataHandler(
                view,
                new AutoTopics(
                        config.get(ReplicationKeys.AUTO_CREATE_TOPICS),
                        ifSet(config, ReplicationKeys.NUM_PARTITIONS),
                        ifSet(config, ReplicationKeys.REPLICATION_FACTOR),
                        forwarder),
                nodeId));
        handlers.add(new DescribeClusterHandler(view, nodeId));
        handlers.add(new DescribeTopicPartitionsHandler(view, config.get(ReplicationKeys.DESCRIBED_PARTITIONS)));
        handlers.add(new DescribeConfigsHandler(view, topicConfigs, levels, nodeId));
        handlers.add(new ListConfigResourcesHandler(view));
        handlers.addAll(AccessApis.handlers(
                forwarder, view, !config.get(SecurityKeys.AUTHORIZER).isEmpty()));
        handlers.addAll(TokenApis.handlers(
                forwarder,
                view,
                TokenSecret.of(config.get(SecurityKeys.TOKEN_SECRET)).orElse(null)));
        handlers.add(new ApiVersionsHandler(view, controllers.clusterId(), nodeId, List.copyOf(handlers)));
        return DisabledProtocolHandler.around(new HandlerRegistry(handlers), config.get(GroupKeys.PROTOCOLS));
    }

    private static int ifSet(BrokerConfig config, ConfigKey<Integer> key) {
        return config.isSet(key) ? config.get(key) : AutoTopics.CONTROLLER_DECIDES;
    }

    private static InternalTopics.Plan offsets(BrokerConfig config) {
        return plan(
                config,
                GroupConfig.TOPIC,
                GroupKeys.TOPIC_PARTITIONS,
                GroupKeys.TOPIC_REPLICAS,
                GroupConfig.topicConfigs(config));
    }

    private static InternalTopics.Plan transactions(BrokerConfig config) {
        return plan(
                config,
                CoordinatorTopics.TRANSACTIONS,
                TransactionKeys.TOPIC_PARTITIONS,
                TransactionKeys.TOPIC_REPLICAS,
                TransactionConfig.topicConfigs(config));
    }

    static InternalTopics.Plan shares(BrokerConfig config) {
        return plan(
                config,
                CoordinatorTopics.SHARES,
                ShareKeys.TOPIC_PARTITIONS,
                ShareKeys.TOPIC_REPLICAS,
                ShareConfig.topicConfigs(config));
    }

    private static InternalTopics.Plan plan(
            BrokerConfig config,
            String topic,
            ConfigKey<Integer> partitions,
            ConfigKey<Integer> replicas,
            Map<String, String> topicConfigs) {
        return new InternalTopics.Plan(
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
