package io.odradek.broker.app.security;

import io.odradek.broker.api.ApiVersionsHandler;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.DescribeControllersHandler;
import io.odradek.broker.api.StaleMetadataHandler;
import io.odradek.broker.api.UnsupportedApis;
import io.odradek.broker.api.admin.AdminApis;
import io.odradek.broker.api.admin.CordonChangeHandler;
import io.odradek.broker.api.admin.DelegationTokenHandlers;
import io.odradek.broker.api.admin.DescribeConfigsHandler;
import io.odradek.broker.api.admin.LogLevels;
import io.odradek.broker.api.admin.SecurityAdminApis;
import io.odradek.broker.app.logging.FixedLogLevels;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.config.NetKeys;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.NodeTopology;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.controller.server.ControlAccess;
import io.odradek.controller.server.LocalController;
import io.odradek.log.shard.Shard;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The Kafka APIs of the controller listener (KIP-919). They are the broker's handlers, which here read this controller's
 * committed metadata and pass changes to it instead of forwarding them. Confined to the admin event loop.
 */
final class ControllerAdminApis {
    private final ControlAccess.ListenerContext state;
    private final LocalController controller;
    private final Shard shard;
    private final MetadataView view = new MetadataView();
    private final HandlerRegistry handlers;

    ControllerAdminApis(
            BrokerConfig config,
            NodeTopology plan,
            ControlAccess.ListenerContext state,
            LocalController controller,
            Shard shard) {
        this.state = state;
        this.controller = controller;
        this.shard = shard;
        int nodeId = plan.nodeId();
        ControllerForwarder forwarder = new ControllerForwarder(
                this::execute,
                new MetadataOffsetWaiters(shard, view),
                new RequestIdGenerator(UUID.randomUUID()),
                config.get(NetKeys.REQUEST_TIMEOUT_MS));
        LogLevels levels = FixedLogLevels.unlessLog4j();
        List<ApiHandler<?>> all = new ArrayList<>(AdminApis.handlers(forwarder, levels, nodeId));
        all.addAll(SecurityAdminApis.handlers(
                forwarder, view, !config.get(SecurityKeys.AUTHORIZER).isEmpty()));
        all.addAll(DelegationTokenHandlers.handlers(
                forwarder,
                view,
                TokenSecret.of(config.get(SecurityKeys.TOKEN_SECRET)).orElse(null)));
        all.addAll(UnsupportedApis.handlers());
        all.add(new DescribeConfigsHandler(view, TopicConfigs.ofBroker(config.given(), nodeId), levels, nodeId));
        all.add(new DescribeControllersHandler(
                controller.clusterId(),
                () -> controller.quorum().thenApplyAsync(ControllerAdminApis::describe, shard::execute)));
        all.add(new ApiVersionsHandler(view, controller.clusterId(), nodeId, List.copyOf(all)));
        this.handlers = AuthorizerSetup.forControllerListener(
                config,
                plan,
                view,
                StaleMetadataHandler.around(
                        CordonChangeHandler.around(new HandlerRegistry(all), nodeId, Map.of()), this::isCurrent));
    }

    /** The handlers for one connection, behind the listener's admission rules and the authorizer. */
    HandlerRegistry handlers(NodeAdmissionPolicy admission, boolean authenticated) {
        return ControllerAdminGate.around(handlers, admission, authenticated, () -> {
            refresh();
            return isCurrent();
        });
    }

    /** Without a leader, a restarted controller has only its last snapshot, which may lack an ACL that denies. */
    private boolean isCurrent() {
        return state.leaderId().getAsInt() >= 0 && !view.current().clusterId().isEmpty();
    }

    /** The view is updated on demand, so that a controller without admin clients does no work for them. */
    private void refresh() {
        ClusterImage committed = state.committed().get();
        if (committed.offset() != view.current().offset()) {
            view.publish(ImageDelta.between(view.current(), committed));
        }
    }

    private CompletableFuture<ForwardResponse> execute(ForwardRequest request, long timeoutMs) {
        return controller
                .execute(request)
                .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((_, _) -> refresh(), shard::execute)
                .thenApply(ControllerAdminApis::explained);
    }

    private static ForwardResponse explained(ForwardResponse response) {
        if (!response.hasNotController()) {
            return response;
        }
        int leader = response.getNotController().getLeaderId();
        return response.toBuilder()
                .setErrorMessage(
                        leader < 0
                                ? "No controller appears to be active."
                                : "The active controller appears to be node " + leader + ".")
                .build();
    }

    private static DescribeControllersHandler.Controllers describe(LocalController.Quorum quorum) {
        return new DescribeControllersHandler.Controllers(
                quorum.leaderId(),
                quorum.controllers().entrySet().stream()
                        .map(node -> DescribeClusterBroker.builder()
                                .brokerId(node.getKey())
                                .host(node.getValue().host())
                                .port(node.getValue().port())
                                .rack(null)
                                .build())
                        .toList());
    }
}
