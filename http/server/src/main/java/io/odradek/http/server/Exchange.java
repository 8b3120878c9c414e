package io.odradek.http.server;

import io.odradek.common.http.AccessControl;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Permission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;

/** An authenticated request, as its route's handler sees it. Confined to the request's thread. */
public final class Exchange {
    private static final int VISIBILITY_BATCH = 500;

    /** So that slow readers of large responses cannot block ordinary ones. The limit on requests bounds this memory. */
    private static final int UNCHARGED_RESPONSE_BYTES = 64 << 10;

    private final Request request;
    private final Response response;
    private final JettyServer.Context server;
    private final Route route;
    private final Map<String, String> pathParameters;
    private final QueryParameters query;
    private final RequestBody body;
    private final Admission.Ticket ticket;
    private final Caller caller;
    private final AccessControl accessControl;
    private final RequestGuard guard;
    private final List<Runnable> cleanups = new ArrayList<>();
    private boolean filtered;
    private boolean pipelinedByteLost;

    Exchange(
            JettyServer.Context server,
            Response response,
            Router.Match match,
            RequestBody body,
            Admission.Ticket ticket,
            Caller caller) {
        this.request = response.getRequest();
        this.response = response;
        this.server = server;
        this.route = match.route();
        this.pathParameters = match.parameters();
        this.query = new QueryParameters(
                route, RequestTarget.query(request.getHttpURI().getQuery()));
        this.body = body;
        this.ticket = ticket;
        this.caller = caller;
        this.accessControl = server.accessControl();
        this.guard = new RequestGuard(accessControl, caller, route);
    }

    RequestGuard guard() {
        return guard;
    }

    public Caller caller() {
        return caller;
    }

    /** A decoded parameter of the route's path. It is never empty. */
    public String path(String name) {
        return optionalPath(name)
                .orElseThrow(() -> new IllegalStateException("Route " + route.name() + " has no parameter " + name));
    }

    public Optional<String> optionalPath(String name) {
        return Optional.ofNullable(pathParameters.get(name));
    }

    public QueryParameters query() {
        return query;
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(request.getHeaders().get(name));
    }

    /** Replaces a header of the response, until the first bytes of its body are sent. */
    public void setHeader(String name, String value) {
        response.getHeaders().put(name, value);
    }

    /** The cookie is also set if the request fails. */
    public void setCookie(String cookie) {
        response.getHeaders().add("Set-Cookie", cookie);
    }

    /** The path as sent, with its escapes. */
    public String rawPath() {
        return request.getHttpURI().getPath();
    }

    /** The fields of a form, still encoded: the body of a POST, and otherwise the query. */
    public String form() throws IOException {
        if (!route.method().equals("POST")) {
            return Objects.toString(request.getHttpURI().getQuery(), "");
        }
        // Anybody may send a form, so one that stalls must make room for others, like stalled headers.
        Connection connection = request.getConnectionMetaData().getConnection();
        server.reaper().setBusy(connection, false);
        String form = body.text();
        server.reaper().setBusy(connection, true);
        return form;
    }

    /** Prevents DNS rebinding, for a page that needs no sign-in, on any address: a container's port may be published on loopback. */
    public void requireFixedHost() {
        server.browserGuard().requireFixedHost(request.getHeaders());
    }

    /** Which of the types that the route consumes the body has. */
    public String requestType() {
        return MediaTypes.requireConsumed(request.getHeaders().get("Content-Type"), route.consumes());
    }

    /** Which of the types that the route produces the reply will have. */
    public String responseType() {
        return MediaTypes.negotiate(request.getHeaders().getValuesList("Accept"), route.produces());
    }

    public RequestBody body() {
        return body;
    }

    /** The scheme, host and port that the client used, such as {@code http://localhost:8082}. */
    public String origin() {
        return (request.isSecure() ? "https://" : "http://")
                + header("Host").orElseGet(() -> Request.getServerName(request) + ":" + Request.getServerPort(request));
    }

    public InetAddress clientAddress() {
        return ((InetSocketAddress) request.getConnectionMetaData().getRemoteSocketAddress()).getAddress();
    }

    /** The server's end of the connection. */
    public InetSocketAddress localAddress() {
        return (InetSocketAddress) request.getConnectionMetaData().getLocalSocketAddress();
    }

    /**
     * Whether the client has closed the connection. It does not block or write, and is false while a body is unread.
     * If the client has pipelined another request, the connection ends after this response.
     */
    public boolean isClientGone() {
        if (body.hasUnreadBytes()) {
            return false;
        }
        try {
            int n = request.getConnectionMetaData()
                    .getConnection()
                    .getEndPoint()
                    .fill(BufferUtil.allocate(1));
            pipelinedByteLost |= n > 0;
            return n < 0;
        } catch (IOException e) {
            return true;
        }
    }

    /** Charges heap that the reply holds until the client has read it. Throws an {@link HttpError} if there is too little. */
    public void reserveForResponse(long bytes) {
        ticket.reserveResponse(bytes - UNCHARGED_RESPONSE_BYTES);
    }

    /** Runs the action once the response has been written or has failed. */
    public void onCompletion(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    /** {@link #isVisible} for this caller. It is thread-safe, and may be used after the request has ended. */
    public Predicate<Permission> visibility() {
        AccessControl control = accessControl;
        Caller owner = caller;
        return permission -> control.isVisible(owner, permission);
    }

    /** Checks and audits a permission beyond the route's, such as one for a resource that the body names. */
    public void require(Permission permission) {
        if (!authorize(permission)) {
            String type = permission.type().name().toLowerCase(Locale.ROOT);
            throw new HttpError(
                    HttpError.FORBIDDEN,
                    caller.principal() + " is not authorized for " + permission.operation() + " on "
                            + (permission.name().isEmpty()
                                    ? "the " + type
                                    : type + " " + HttpError.quote(permission.name()))
                            + ".");
        }
    }

    /** Like {@link #require}, for a handler whose error must not name the resource. */
    public boolean authorize(Permission permission) {
        return guard.authorize(permission);
    }

    /** Whether an entry of a list may be shown. This is not audited. */
    public boolean isVisible(Permission permission) {
        return accessControl.isVisible(caller, permission);
    }

    /** {@link #isVisible} for many permissions at once, in order. */
    public List<Boolean> areVisible(List<Permission> permissions) {
        return accessControl.areVisible(caller, permissions);
    }

    /** Writes a change of the registry to the audit log. The subject is empty for the registry as a whole. */
    public void audit(String subject, String change) {
        accessControl.changed(caller, route.name(), subject, change);
    }

    /** The entries whose names pass {@link #visible()}. They are decided in batches, as the stream is read. */
    public <T> Stream<T> visible(List<T> entries, Function<T, String> name) {
        Access.Filtered filter = useFilter();
        return entries.stream().gather(Gatherers.windowFixed(VISIBILITY_BATCH)).flatMap(batch -> {
            List<Boolean> shown = areVisible(batch.stream()
                    .map(entry -> new Permission(filter.operation(), filter.type(), name.apply(entry)))
                    .toList());
            return IntStream.range(0, batch.size()).filter(shown::get).mapToObj(batch::get);
        });
    }

    /** Tests the names of resources for the permission of a {@linkplain Access.Filtered filtered} route. */
    public Predicate<String> visible() {
        Access.Filtered filter = useFilter();
        return name -> isVisible(new Permission(filter.operation(), filter.type(), name));
    }

    private Access.Filtered useFilter() {
        if (!(route.access() instanceof Access.Filtered filter)) {
            throw new IllegalStateException("Route " + route.name() + " is not filtered");
        }
        filtered = true;
        return filter;
    }

    /** Whether {@link #isClientGone} has consumed a part of the next request. */
    boolean mustCloseConnection() {
        return pipelinedByteLost;
    }

    void cleanUp() {
        cleanups.reversed().forEach(Runnable::run);
    }

    /** Runs the handler, and refuses a reply that should have been filtered and was not. */
    Reply invoke() throws IOException, InterruptedException {
        Reply reply = route.handler().handle(this);
        if (route.access() instanceof Access.Filtered && !filtered) {
            throw new IllegalStateException("Route " + route.name() + " did not filter its reply");
        }
        return reply;
    }
}
