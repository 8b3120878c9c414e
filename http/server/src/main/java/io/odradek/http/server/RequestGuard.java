package io.odradek.http.server;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Permission;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a long request under the checks that admitted it: its bytes are charged as they flow, a stream above its quota
 * pauses, and a caller that has lost its credentials or a permission is cut off. Thread-safe, because a stream may be
 * read and written at once; racing threads may both recheck.
 */
final class RequestGuard {
    private static final long RECHECK_INTERVAL_NANOS = 1_000_000_000;

    /** Stays below the idle timeouts of this server and of load balancers. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private static final int MAX_PERMISSIONS = 100_000;

    private final AccessControl accessControl;
    private final Caller caller;
    private final Route route;
    private final Set<Permission> granted = ConcurrentHashMap.newKeySet();
    private volatile long checkedAtNanos = System.nanoTime();
    private volatile @Nullable HttpError revoked;

    RequestGuard(AccessControl accessControl, Caller caller, Route route) {
        this.accessControl = accessControl;
        this.caller = caller;
        this.route = route;
    }

    /** Checks and audits a permission, and remembers it if it is granted. */
    boolean authorize(Permission permission) {
        if (!accessControl.authorize(caller, permission, route.name())) {
            return false;
        }
        if (isRechecked() && granted.add(permission) && granted.size() > MAX_PERMISSIONS) {
            granted.remove(permission);
            throw new HttpError(413, "A request may use at most " + MAX_PERMISSIONS + " topics and subjects.");
        }
        return true;
    }

    /** Call before the received bytes are used. */
    void received(int bytes) {
        if (bytes > 0) {
            pause();
            accessControl.transferred(caller, bytes, 0);
            recheck();
        }
    }

    /** Call before the bytes are sent. */
    void sending(int bytes, boolean last) {
        if (!last) {
            pause();
        }
        recheck();
        accessControl.transferred(caller, 0, bytes);
    }

    /** Other requests have had their effect by the time they respond, so an error would be false. */
    private boolean isRechecked() {
        return route.streaming() || route.method().equals("GET");
    }

    private void pause() {
        if (!route.streaming()) {
            return;
        }
        Duration delay = accessControl.throttleTime(caller);
        try {
            if (delay.isPositive()) {
                Thread.sleep(delay.compareTo(MAX_PAUSE) < 0 ? delay : MAX_PAUSE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Admission.shuttingDown();
        }
    }

    private void recheck() {
        if (revoked == null && isRechecked() && System.nanoTime() - checkedAtNanos >= RECHECK_INTERVAL_NANOS) {
            @Nullable HttpError found = findRevocation();
            if (found != null) {
                revoked = found;
            }
            checkedAtNanos = System.nanoTime();
        }
        @Nullable HttpError error = revoked;
        if (error != null) {
            throw error;
        }
    }

    private @Nullable HttpError findRevocation() {
        if (!caller.isValid()) {
            return new HttpError(401, "The credentials have changed or expired during the request.");
        }
        List<Permission> permissions = List.copyOf(granted);
        int lost = accessControl.areVisible(caller, permissions).indexOf(false);
        // The second check audits the denial.
        return lost < 0 || accessControl.authorize(caller, permissions.get(lost), route.name())
                ? null
                : new HttpError(HttpError.FORBIDDEN, caller.principal() + " has lost a permission during the request.");
    }
}
