package io.odradek.common.schemas.access;

import java.time.Duration;

/** Authorization, audit and quotas. An exception from a check fails the request with status 500. */
public interface AccessControl {
    /** Decides whether a request to the named route may proceed, and audits the decision. */
    boolean authorize(Caller caller, Permission permission, String route);

    /** Decides whether an entry of a list is visible. It is called for every entry, and is not audited. */
    boolean isVisible(Caller caller, Permission permission);

    /** How long the caller must wait to be within its quota. If positive, the request is refused with status 429. */
    Duration throttleTime(Caller caller);

    /** Called once for each request of an authenticated caller, whatever its outcome. */
    void completed(Caller caller, RequestSummary request);
}
