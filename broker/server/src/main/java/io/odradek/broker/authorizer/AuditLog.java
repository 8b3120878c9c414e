package io.odradek.broker.authorizer;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AuditText;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Request;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log: the principal, address, operation, resource and outcome of each denial and of each allowed change.
 * Identical denials are logged once a minute. Thread-safe.
 */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("audit");

    private static final long REPEAT_INTERVAL_NANOS = 60_000_000_000L;
    private static final int MAX_RECENT_DENIALS = 1000;

    /** A denied request gets one line. An allowed change gets as many as its items need. */
    private static final int ITEMS_PER_LINE = 50;

    private static final Set<ApiKey> CHANGES = EnumSet.of(
            ApiKey.CREATE_TOPICS,
            ApiKey.DELETE_TOPICS,
            ApiKey.DELETE_RECORDS,
            ApiKey.CREATE_PARTITIONS,
            ApiKey.ALTER_CONFIGS,
            ApiKey.INCREMENTAL_ALTER_CONFIGS,
            ApiKey.ALTER_REPLICA_LOG_DIRS,
            ApiKey.DELETE_GROUPS,
            ApiKey.OFFSET_DELETE,
            ApiKey.ALTER_SHARE_GROUP_OFFSETS,
            ApiKey.DELETE_SHARE_GROUP_OFFSETS,
            ApiKey.ELECT_LEADERS,
            ApiKey.ALTER_PARTITION_REASSIGNMENTS,
            ApiKey.CREATE_ACLS,
            ApiKey.DELETE_ACLS,
            ApiKey.ALTER_CLIENT_QUOTAS,
            ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.ADD_RAFT_VOTER,
            ApiKey.REMOVE_RAFT_VOTER,
            ApiKey.UPDATE_FEATURES,
            ApiKey.UNREGISTER_BROKER,
            ApiKey.UNREGISTER_CONTROLLER);

    /** When each denial was last logged. The keys are the logged texts, whose length is bounded. */
    private final Map<String, Long> recent = new ConcurrentHashMap<>();

    private final DenialLineLimiter limiter = new DenialLineLimiter(
            (client, count) -> LOG.warn("Suppressed {} further denials to {} within one minute.", count, client));

    private final boolean auditOnly;
    private final String reason;

    /** Creates the audit log of a broker that enforces ACLs. */
    AuditLog() {
        this(false, false);
    }

    public AuditLog(boolean auditOnly, boolean plugin) {
        this.auditOnly = auditOnly;
        this.reason = plugin ? "the authorizer does not allow" : "no ACL allows";
    }

    void denied(RequestContext context, ApiKey key, List<AclAction> missing) {
        denied(client(context), key.apiName(), missing);
    }

    /** @param request the name of a Kafka API or of an HTTP route */
    public void denied(String client, String request, List<AclAction> missing) {
        List<String> actions = missing.stream()
                .limit(ITEMS_PER_LINE)
                .map(AclAction::toString)
                .filter(action -> isNew(client, action))
                .toList();
        if (!actions.isEmpty() && limiter.allows(client, System.nanoTime())) {
            LOG.warn(
                    "{} {} to {}: {} {}{}.{}",
                    auditOnly ? "Would have refused" : "Refused",
                    request,
                    client,
                    reason,
                    String.join(", ", actions),
                    missing.size() > ITEMS_PER_LINE ? " and " + (missing.size() - ITEMS_PER_LINE) + " more" : "",
                    auditOnly ? " It is not denied because of authorizer.audit.only." : "");
        }
    }

    /** Logs a Fetch request that claims the replica id of another broker. */
    void denied(RequestContext context, int replica) {
        String client = client(context);
        if (isNew(client, Integer.toString(replica)) && limiter.allows(client, System.nanoTime())) {
            LOG.warn(
                    "Refused Fetch to {}: it is not broker {} by node.principal and inter.broker.listener.name, and so lacks ClusterAction on the cluster.",
                    client,
                    replica);
        }
    }

    private boolean isNew(String client, String what) {
        long now = System.nanoTime();
        String denial = client + "\0" + what;
        Long last = recent.get(denial);
        if (last != null && now - last < REPEAT_INTERVAL_NANOS) {
            return false;
        }
        if (recent.size() >= MAX_RECENT_DENIALS) {
            recent.clear();
        }
        recent.put(denial, now);
        return true;
    }

    /** Logs {@code request} if it changes something. */
    <Q extends Request> void allowed(
            RequestContext context, ApiGuard<Q, ?> guard, Q request, ClientPermissions permissions) {
        if (!CHANGES.contains(guard.key()) || !LOG.isInfoEnabled()) {
            return;
        }
        Iterator<List<String>> lines = Stream.concat(
                        guard.requiredActions(request)
                                .map(action -> permissions.granted(action).toString()),
                        AuditDetails.of(request))
                .gather(Gatherers.windowFixed(ITEMS_PER_LINE))
                .iterator();
        do {
            List<String> line = lines.hasNext() ? lines.next() : List.of();
            LOG.info(
                    "{} by {}: allowed{}{}.",
                    guard.key().apiName(),
                    client(context),
                    line.isEmpty() ? " without an ACL" : " ",
                    String.join("; ", line));
        } while (lines.hasNext());
    }

    private static String client(RequestContext context) {
        return client(context.principal(), context.clientHost());
    }

    public static String client(String principal, String host) {
        return AuditText.word(principal) + " at " + AuditText.word(host);
    }
}
