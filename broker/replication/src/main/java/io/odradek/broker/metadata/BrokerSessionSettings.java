package io.odradek.broker.metadata;

import io.odradek.controller.image.BrokerImage;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The contents of a broker's registration, and the timing of its session.
 *
 * @param incarnationId random for each start
 * @param logDirs the ids of the online log directories
 * @param servedOffsets the metadata offset as of which each of them was last in use, as persisted in it
 * @param startedWithOfflineDirs whether other directories have been offline since startup
 * @param uncleanLogDirs the online directories that may lack records that this broker had acknowledged
 * @param sessionTimeoutMs the time without heartbeats after which the broker is considered dead
 * @param suspectTimeoutMs the shorter time that applies while most other brokers' heartbeats arrive
 * @param registrationTimeoutMs how long startup may wait for a controller
 * @param hasObjectStore whether the broker supports tiered storage
 * @param rackRules those in its {@code server.properties}
 * @param openWithoutAcls its {@code allow.everyone.if.no.acl.found}
 */
public record BrokerSessionSettings(
        String clusterId,
        int brokerId,
        UUID incarnationId,
        List<BrokerImage.Endpoint> endpoints,
        String rack,
        List<UUID> logDirs,
        Map<UUID, Long> servedOffsets,
        boolean startedWithOfflineDirs,
        List<UUID> uncleanLogDirs,
        long sessionTimeoutMs,
        long suspectTimeoutMs,
        long heartbeatMs,
        long registrationTimeoutMs,
        long retryMs,
        boolean hasObjectStore,
        Map<String, String> rackRules,
        boolean openWithoutAcls) {}
