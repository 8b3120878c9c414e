package io.odradek.tools.explain.gather;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Has every broker audit the remote logs that it leads. What they find appears in their reports. Blocks. */
public record BucketAudit(Admin admin) {
    private static final long POLL_MS = 500;

    /** Returns once each partition has had an audit that began after this call. */
    public void run() throws ExecutionException, InterruptedException {
        long beganNanos = System.nanoTime();
        for (boolean done = false; !done; ) {
            done = true;
            for (Node broker : admin.describeCluster().nodes().get()) {
                long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
                List<ReportEntry> pending = ReportEntry.parse(describe(TieringReports.partitionsResource(broker.id())))
                        .getOrDefault("tiered-replica", List.of())
                        .stream()
                        .filter(one -> one.flag("leader") && !isAudited(broker, one, elapsedMs))
                        .toList();
                if (pending.stream().anyMatch(one -> !one.flag("auditing"))) {
                    var _ = describe("+00" + broker.id());
                }
                done &= pending.isEmpty();
            }
            Thread.sleep(done ? 0 : POLL_MS);
        }
    }

    private static boolean isAudited(Node broker, ReportEntry replica, long withinMs) {
        if (replica.text("auditAgeMs").isEmpty()) {
            throw new InvalidRequestException("Broker " + broker.id() + " is of a release without audits");
        }
        return replica.number("auditAgeMs") >= 0 && replica.number("auditAgeMs") < withinMs;
    }

    private Config describe(String name) throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.BROKER, name);
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
    }
}
