package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.net.SocketServer;
import io.odradek.config.BrokerKeys;
import io.odradek.config.Listener;
import io.odradek.config.NetKeys;
import io.odradek.config.node.NodeTopology;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.config.TopicConfigs;
import java.util.List;
import java.util.concurrent.ThreadPoolExecutor;

/** Applies dynamic broker configs to the socket server's connection limits and to the I/O thread pool. */
final class DynamicConfigUpdater implements MetadataListener {
    private final TopicConfigs configs;
    private final List<ThreadPoolExecutor> io;
    private final SocketServer port;
    private final NodeTopology plan;
    private final IpConnectionLimitResolver addresses;

    DynamicConfigUpdater(TopicConfigs configs, NodeTopology plan, List<ThreadPoolExecutor> io, SocketServer port) {
        this.configs = configs;
        this.io = io;
        this.port = port;
        this.plan = plan;
        this.addresses = new IpConnectionLimitResolver(port::limitAddresses);
        apply(ClusterImage.EMPTY);
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (configs.changedForThisBroker(delta)) {
            apply(image);
        }
    }

    private void apply(ClusterImage image) {
        port.limitConnections(
                configs.ofThisBroker(image, NetKeys.CONNECTIONS),
                configs.ofThisBroker(image, NetKeys.CONNECTIONS_PER_IP));
        addresses.update(configs.ofThisBroker(image, NetKeys.CONNECTIONS_OF_ADDRESSES));
        port.limitRate(
                configs.ofThisBroker(image, NetKeys.CONNECTION_RATE),
                plan.listeners().size() > 1 ? plan.interBrokerListener() : "");
        for (Listener listener : plan.listeners()) {
            port.limitListener(
                    listener.name(),
                    configs.ofThisBroker(image, BrokerKeys.ofListener(listener.name(), NetKeys.CONNECTIONS)),
                    configs.ofThisBroker(image, BrokerKeys.ofListener(listener.name(), NetKeys.CONNECTION_RATE)));
        }
        io.forEach(pool -> IoPool.resize(pool, configs.ofThisBroker(image, NetKeys.IO_THREADS)));
    }
}
