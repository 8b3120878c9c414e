package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.sim.check.ClusterChecker.Violation;
import java.util.List;
import java.util.Map;

/** Checks that reads and writes are denied and throttled according to their broker's ACLs and quotas, even in existing sessions. */
public final class AccessChecker {
    /** Kafka's code for the permission type. */
    public static final byte DENY = 2;

    /** The simulated brokers' {@code quota.window.num}, in windows of 1 s. */
    public static final int QUOTA_WINDOWS = 2;

    /** A direction of data transfer. */
    public enum Access {
        READ(3, "consumer_byte_rate"),
        WRITE(4, "producer_byte_rate");

        private final int aclOperation;
        private final String quota;

        Access(int aclOperation, String quota) {
            this.aclOperation = aclOperation;
            this.quota = quota;
        }

        public byte aclOperation() {
            return (byte) aclOperation;
        }

        public String quota() {
            return quota;
        }
    }

    private final ClusterModel model;

    AccessChecker(ClusterModel model) {
        this.model = model;
    }

    /** The response had TOPIC_AUTHORIZATION_FAILED. */
    public void denied(PartitionKey key, Access access, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        if (model.images(trip).stream().noneMatch(image -> denies(image, partition, access, trip))) {
            throw new Violation(
                    AccessChecker.class, "%s was denied %s on %s without an ACL".formatted(trip, access, partition));
        }
        partition.observe(Feature.ACLS, trip.receivedMs());
    }

    /** Records were read or written. */
    public void transferred(PartitionKey key, Access access, int bytes, int throttleMs, RoundTrip trip) {
        PartitionModel partition = model.partition(key);
        List<ClusterImage> images = model.images(trip);
        if (images.stream().allMatch(image -> denies(image, partition, access, trip))) {
            throw new Violation(
                    AccessChecker.class, "%s was allowed %s on %s against an ACL".formatted(trip, access, partition));
        }
        if (throttleMs > 0) {
            if (images.stream().allMatch(image -> Double.isInfinite(byteRate(image, access, trip)))) {
                throw new Violation(AccessChecker.class, "%s was throttled without a %s".formatted(trip, access.quota));
            }
            partition.observe(Feature.QUOTAS, trip.receivedMs());
        } else if (images.stream().allMatch(image -> bytes > QUOTA_WINDOWS * byteRate(image, access, trip))) {
            throw new Violation(
                    AccessChecker.class,
                    "%s exceeded its %s with %d bytes and was not throttled".formatted(trip, access.quota, bytes));
        }
    }

    private static boolean denies(ClusterImage image, PartitionModel partition, Access access, RoundTrip trip) {
        return image.access().acls().values().stream()
                .anyMatch(acl -> acl.permission() == DENY
                        && acl.operation() == access.aclOperation
                        && acl.resourceName().equals(partition.topic.name)
                        && (acl.principal().equals("User:*") || acl.principal().equals("User:" + trip.clientId())));
    }

    private static double byteRate(ClusterImage image, Access access, RoundTrip trip) {
        Map<String, Double> quotas =
                image.access().quotas().get(new AccessImage.QuotaEntity(Map.of("client-id", trip.clientId())));
        return quotas == null ? Double.POSITIVE_INFINITY : quotas.getOrDefault(access.quota, Double.POSITIVE_INFINITY);
    }
}
