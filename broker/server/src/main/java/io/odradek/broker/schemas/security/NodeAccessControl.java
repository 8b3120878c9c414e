package io.odradek.broker.schemas.security;

import io.odradek.broker.authorizer.http.HttpAuditLog;
import io.odradek.broker.authorizer.http.HttpAuthorizer;
import io.odradek.broker.authorizer.http.HttpRequester;
import io.odradek.broker.net.SocketServer;
import io.odradek.broker.quota.HttpQuotas;
import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Permission;
import io.odradek.common.http.RequestSummary;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the node's authorizer, audit log, quotas and per-IP connection limits to one HTTP listener. Thread-safe.
 *
 * @param authorizer null without one
 * @param quotas null where the brokers charge the caller for its Kafka requests, so that nothing is counted twice
 * @param audited whether changes are logged
 */
record NodeAccessControl(
        HttpService service,
        @Nullable HttpAuthorizer authorizer,
        @Nullable HttpQuotas quotas,
        SocketServer sockets,
        boolean audited)
        implements AccessControl {

    /** A virtual thread's CPU time is unknown. The elapsed time is capped instead, because most of a long one is waiting. */
    private static final long MAX_CHARGED_NANOS = 10_000_000;

    @Override
    public boolean authorize(Caller caller, Permission permission, String route) {
        return authorizer == null || authorizer.authorize(requester(caller), permission, route);
    }

    @Override
    public boolean isVisible(Caller caller, Permission permission) {
        return authorizer == null || areVisible(caller, List.of(permission)).getFirst();
    }

    @Override
    public List<Boolean> areVisible(Caller caller, List<Permission> permissions) {
        return authorizer == null
                ? Collections.nCopies(permissions.size(), true)
                : authorizer.filter(requester(caller), permissions);
    }

    @Override
    public void changed(Caller caller, String route, String subject, String change) {
        if (audited) {
            HttpAuditLog.changed(requester(caller), route, subject, change);
        }
    }

    @Override
    public Duration throttleTime(Caller caller) {
        return quotas == null ? Duration.ZERO : Duration.ofNanos(quotas.throttleNanos(caller.principal()));
    }

    @Override
    public void transferred(Caller caller, long requestBytes, long responseBytes) {
        if (quotas != null) {
            quotas.recordBytes(caller.principal(), requestBytes, responseBytes);
        }
    }

    /** A throttled request is free, or a client that retries would never be within its quota again. */
    @Override
    public void completed(Caller caller, RequestSummary request) {
        if (quotas != null && request.status() != 429) {
            quotas.recordTime(caller.principal(), Math.min(request.elapsedNanos(), MAX_CHARGED_NANOS));
        }
    }

    @Override
    public boolean admitConnection(InetAddress address) {
        return sockets.admitExternalConnection(address, service.clientId());
    }

    @Override
    public void connectionClosed(InetAddress address) {
        sockets.externalConnectionClosed(address, service.clientId());
    }

    private static HttpRequester requester(Caller caller) {
        return ((HttpCaller) caller).requester();
    }
}
