package io.odradek.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import io.odradek.common.http.Permission;
import io.odradek.common.http.RequestSummary;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Users whose password is their name plus "-secret", or whose token is their name plus "-token", and their ACLs. */
public final class TestSecurity implements Authenticator, AccessControl {
    private final class User implements Caller {
        private final String principal;

        User(String principal) {
            this.principal = principal;
        }

        @Override
        public String principal() {
            return principal;
        }

        @Override
        public boolean isValid() {
            return valid;
        }
    }

    public record Decision(String principal, Permission permission, String route, boolean allowed) {}

    public final List<Decision> audit = new CopyOnWriteArrayList<>();
    public final List<RequestSummary> completed = new CopyOnWriteArrayList<>();
    public final List<String> changes = new CopyOnWriteArrayList<>();
    final AtomicLong requestBytes = new AtomicLong();
    final AtomicLong responseBytes = new AtomicLong();
    final AtomicLong connections = new AtomicLong();
    volatile long maxConnections = Long.MAX_VALUE;
    volatile boolean valid = true;
    public volatile Duration throttle = Duration.ZERO;
    public volatile Predicate<Permission> acls = _ -> true;
    private final boolean anonymous;

    private TestSecurity(boolean anonymous) {
        this.anonymous = anonymous;
    }

    public static TestSecurity open() {
        return new TestSecurity(true);
    }

    public static TestSecurity secured() {
        return new TestSecurity(false);
    }

    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    public void allowOnly(Permission... permissions) {
        acls = Set.of(permissions)::contains;
    }

    @Override
    public Caller authenticate(Credentials credentials, Peer peer) throws AuthenticationException {
        return switch (credentials) {
            case Credentials.Basic basic
            when basic.password().equals(basic.user() + "-secret") -> new User("User:" + basic.user());
            case Credentials.Bearer bearer
            when bearer.token().endsWith("-token") ->
                new User("User:" + bearer.token().replace("-token", ""));
            case Credentials.Bearer bearer
            when bearer.token().equals("early") ->
                throw new AuthenticationException("The keys are not loaded yet.", Duration.ofSeconds(2));
            case Credentials.None _ -> withoutHeader(peer.tlsSession());
            default -> throw new AuthenticationException("Wrong credentials.");
        };
    }

    private Caller withoutHeader(@Nullable SSLSession tls) throws AuthenticationException {
        try {
            if (tls != null) {
                return new User("User:" + tls.getPeerPrincipal().getName());
            }
        } catch (SSLPeerUnverifiedException e) {
            throw new AuthenticationException("No certificate.");
        }
        if (!anonymous) {
            throw new AuthenticationException("Credentials are required.");
        }
        return new User("User:ANONYMOUS");
    }

    @Override
    public List<String> challenges() {
        return List.of("Basic realm=\"test\"", "Bearer");
    }

    @Override
    public boolean acceptsAnonymous() {
        return anonymous;
    }

    @Override
    public boolean authorize(Caller caller, Permission permission, String route) {
        boolean allowed = acls.test(permission);
        audit.add(new Decision(caller.principal(), permission, route, allowed));
        return allowed;
    }

    @Override
    public boolean isVisible(Caller caller, Permission permission) {
        return acls.test(permission);
    }

    @Override
    public Duration throttleTime(Caller caller) {
        return throttle;
    }

    @Override
    public void changed(Caller caller, String route, String subject, String change) {
        changes.add(route + " [" + subject + "] " + change);
    }

    @Override
    public void transferred(Caller caller, long received, long sent) {
        requestBytes.addAndGet(received);
        responseBytes.addAndGet(sent);
    }

    @Override
    public boolean admitConnection(InetAddress address) {
        return connections.getAndUpdate(open -> open < maxConnections ? open + 1 : open) < maxConnections;
    }

    @Override
    public void connectionClosed(InetAddress address) {
        connections.decrementAndGet();
    }

    @Override
    public void completed(Caller caller, RequestSummary request) {
        completed.add(request);
    }
}
