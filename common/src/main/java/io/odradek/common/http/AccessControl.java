package io.odradek.common.http;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

/** Authorization, audit, quotas and connection limits. An exception from a check fails the request with status 500. */
public interface AccessControl {
    /** Decides whether a request to the named route may proceed, and audits a denial. */
    boolean authorize(Caller caller, Permission permission, String route);

    /** Decides whether an entry of a list is visible. It is called for every entry, and is not audited. */
    boolean isVisible(Caller caller, Permission permission);

    /** {@link #isVisible} for each permission, in order. An authorizer plug-in decides many in one call. */
    default List<Boolean> areVisible(Caller caller, List<Permission> permissions) {
        return permissions.stream().map(each -> isVisible(caller, each)).toList();
    }

    /** Audits a change of the registry. The text may come from the client. */
    default void changed(Caller caller, String route, String subject, String change) {}

    /**
     * How long the caller must wait to be within its quota. If positive, a new request is refused with status 429, and
     * a stream pauses.
     */
    Duration throttleTime(Caller caller);

    /** Charges the bytes of a request's bodies since the previous call. A stream reports them as it goes. */
    default void transferred(Caller caller, long requestBytes, long responseBytes) {}

    /** Called once for each request of an authenticated caller, whatever its outcome. */
    void completed(Caller caller, RequestSummary request);

    /** Whether a new connection is admitted; if so, it counts until {@link #connectionClosed}. Does not block. */
    default boolean admitConnection(InetAddress address) {
        return true;
    }

    /** Does not block. */
    default void connectionClosed(InetAddress address) {}
}
