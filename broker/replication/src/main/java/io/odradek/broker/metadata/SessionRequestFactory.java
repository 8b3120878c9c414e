package io.odradek.broker.metadata;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ServedOffsetCodec;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.Goodbye;
import io.odradek.wire.control.Heartbeat;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.UsageReport;
import io.odradek.wire.control.metadata.Endpoint;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds the registration and heartbeat messages of a broker's controller session, and holds the state of the log
 * directories that they report. Confined to the control event loop.
 */
final class SessionRequestFactory {
    static final long NO_EPOCH = -1;

    private final BrokerSessionSettings settings;
    private final ServedOffsetStore servedOffsetStore;
    private final ServedOffsetTracker servedOffsets;
    private final ReplicaReportQueue reports;
    private List<UUID> offlineLogDirs = List.of();
    private List<UUID> cordonedLogDirs = List.of();

    SessionRequestFactory(
            BrokerSessionSettings settings,
            ServedOffsetStore servedOffsetStore,
            ServedOffsetTracker servedOffsets,
            ReplicaReportQueue reports) {
        this.settings = settings;
        this.servedOffsetStore = servedOffsetStore;
        this.servedOffsets = servedOffsets;
        this.reports = reports;
    }

    void setOfflineLogDirs(List<UUID> ids) {
        offlineLogDirs = List.copyOf(ids);
    }

    void setCordonedLogDirs(List<UUID> ids) {
        cordonedLogDirs = List.copyOf(ids);
    }

    /** @param brokerEpoch that of the current registration; {@link #NO_EPOCH} if there is none */
    SessionRequest registration(long brokerEpoch) {
        Register.Builder register = Register.newBuilder()
                .setClusterId(settings.clusterId())
                .setBrokerId(settings.brokerId())
                .setIncarnationId(Uuids.toProto(settings.incarnationId()))
                .setRack(settings.rack())
                .addAllLogDirs(Uuids.toProto(onlineLogDirs()))
                .addAllServed(ServedOffsetCodec.toProto(settings.servedOffsets()))
                .setHasOfflineLogDirs(settings.startedWithOfflineDirs() || !offlineLogDirs.isEmpty())
                .setSessionTimeoutMs(settings.sessionTimeoutMs())
                .setSuspectTimeoutMs(settings.suspectTimeoutMs())
                .setUncleanShutdown(!settings.uncleanLogDirs().isEmpty() && brokerEpoch == NO_EPOCH)
                .addAllUncleanLogDirs(Uuids.toProto(settings.uncleanLogDirs()))
                .addAllHistoryIds(servedOffsetStore.histories())
                .setHasObjectStore(settings.hasObjectStore())
                .addAllFeatures(ReleaseLevels.OF_BROKER)
                .putAllRackRules(settings.rackRules())
                .setOpenWithoutAcls(settings.openWithoutAcls())
                .setPreviousBrokerEpoch(brokerEpoch);
        for (BrokerImage.Endpoint endpoint : settings.endpoints()) {
            register.addEndpoints(Endpoint.newBuilder()
                    .setListener(endpoint.listener())
                    .setHost(endpoint.host())
                    .setPort(endpoint.port())
                    .setSecurityProtocol(endpoint.securityProtocol()));
        }
        return SessionRequest.newBuilder().setRegister(register).build();
    }

    private List<UUID> onlineLogDirs() {
        return settings.logDirs().stream()
                .filter(id -> !offlineLogDirs.contains(id))
                .toList();
    }

    /**
     * Takes the next batch of unsent replica reports. A fenced broker asks to stay fenced while it persists its served
     * offset.
     */
    SessionRequest heartbeat(
            long brokerEpoch,
            MetadataView view,
            boolean fenced,
            boolean stopping,
            @Nullable HealthExchange health,
            @Nullable UsageReport usage,
            Map<Integer, Boolean> reachedBrokers) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder().putAllReachedBrokers(reachedBrokers);
        if (usage != null) {
            heartbeat.setUsage(usage);
        }
        if (health != null) {
            health.report().ifPresent(heartbeat::setHealth);
        }
        return SessionRequest.newBuilder()
                .setHeartbeat(heartbeat
                        .setBrokerEpoch(brokerEpoch)
                        .setMetadataOffset(view.current().offset())
                        .setWantFence(fenced && !servedOffsets.coversRegistration())
                        .setServedOffset(servedOffsets.servedOffset())
                        .setWantShutdown(stopping)
                        .setReplicaReports(reports.nextBatch())
                        .addAllCordonedLogDirs(Uuids.toProto(cordonedLogDirs))
                        .addAllOfflineLogDirs(Uuids.toProto(offlineLogDirs)))
                .build();
    }

    static SessionRequest goodbye() {
        return SessionRequest.newBuilder()
                .setGoodbye(Goodbye.getDefaultInstance())
                .build();
    }
}
