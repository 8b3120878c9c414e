package io.odradek.http.server;

import io.odradek.common.http.AuthenticationException;
import io.odradek.common.http.Authenticator;
import io.odradek.common.http.Caller;
import io.odradek.common.http.Credentials;
import io.odradek.common.http.Peer;
import io.odradek.common.http.RequestSummary;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one admitted request through every check to its handler, and sends the result. Confined to its virtual thread. */
final class RequestCall implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestCall.class);

    private final JettyServer.Context server;
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final Admission.Ticket ticket;
    private final RequestBody body;
    private final Connection connection;
    private final long startNanos = System.nanoTime();
    private String routeName = RequestSummary.NO_ROUTE;
    private ErrorFormat errors;
    private @Nullable Caller caller;
    private @Nullable ResponseStream out;
    private boolean closeAfterResponse;

    RequestCall(
            JettyServer.Context server,
            Request request,
            Response response,
            Callback callback,
            Admission.Ticket ticket) {
        this.server = server;
        this.request = request;
        this.response = response;
        this.callback = callback;
        this.ticket = ticket;
        body = new RequestBody(request, server.config().limits(), ticket);
        connection = request.getConnectionMetaData().getConnection();
        errors = server.router().errors();
    }

    @Override
    public void run() {
        server.reaper().setBusy(connection, true);
        // An Error that is not caught here goes on to the node's handler, after the client has had its response.
        HttpError failure = new HttpError(500, "The request failed unexpectedly; the server's log has the cause.");
        try {
            serve();
            failure = null;
        } catch (HttpError e) {
            failure = e;
        } catch (InterruptedException e) {
            failure = Admission.shuttingDown();
        } catch (IOException | RuntimeException | StackOverflowError e) {
            if (out == null || !out.isDisconnected()) {
                LOG.error(
                        "HTTP request {} on {} failed",
                        routeName,
                        server.config().name(),
                        e);
            }
        } finally {
            complete(failure);
        }
    }

    private void serve() throws IOException, InterruptedException {
        Authenticator authenticator = server.authenticator();
        Caller authenticated = authenticator == null ? Visitor.INSTANCE : authenticate(authenticator);
        caller = authenticated;
        String path = request.getHttpURI().getPath();
        Router.Match match = server.router().match(request.getMethod(), path == null ? "" : path);
        Route route = match.route();
        routeName = route.name();
        throttle(authenticated);

        Exchange exchange = new Exchange(server, response, match, body, ticket, authenticated);
        body.onReceived(exchange.guard()::received);
        String mediaType = exchange.responseType();
        if (mediaType.endsWith("json")) {
            errors = errors.as(mediaType);
        }
        switch (route.access()) {
            case Access.Required required -> exchange.require(required.permission(exchange));
            case Access.Page page when page.isApi() -> BrowserGuard.requireOwnPage(request.getHeaders());
            case Access.Filtered _, Access.Authenticated _, Access.Page _ -> {}
        }
        if (!route.consumes().isEmpty()) {
            var _ = exchange.requestType();
        }
        if (route.streaming()) {
            ticket.becomeStream();
        }
        try {
            Responses.begin(response, 200, mediaType);
            send(exchange.invoke(), route, exchange.guard());
        } finally {
            exchange.cleanUp();
            closeAfterResponse = exchange.mustCloseConnection();
        }
    }

    private Caller authenticate(Authenticator authenticator) {
        if (authenticator.acceptsAnonymous()) {
            server.browserGuard().requireFixedHost(request.getHeaders());
        }
        server.browserGuard().refusePages(request.getHeaders());
        EndPoint.SslSessionData tls = connection.getEndPoint().getSslSessionData();
        if (!(request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress address)) {
            throw new HttpError(400, "The connection is closed.");
        }
        try {
            return authenticator.authenticate(
                    credentials(authenticator), new Peer(address, tls == null ? null : tls.sslSession()));
        } catch (AuthenticationException e) {
            if (e.retryAfter().isPositive()) {
                throw new HttpError(503, String.valueOf(e.getMessage())).withRetryAfter(e.retryAfter());
            }
            HttpError error = new HttpError(401, String.valueOf(e.getMessage()));
            authenticator.challenges().forEach(challenge -> error.withHeader("WWW-Authenticate", challenge));
            throw error;
        }
    }

    private Credentials credentials(Authenticator authenticator) throws AuthenticationException {
        try {
            return AuthorizationHeader.parse(request.getHeaders().getValuesList("Authorization"));
        } catch (AuthenticationException e) {
            if (authenticator.acceptsAnonymous()) {
                return new Credentials.None();
            }
            throw e;
        }
    }

    private void throttle(Caller authenticated) {
        Duration delay = server.accessControl().throttleTime(authenticated);
        if (delay.isPositive()) {
            throw new HttpError(
                            429,
                            authenticated.principal() + " has exceeded its quota; retry in " + delay.toMillis()
                                    + " ms.")
                    .withRetryAfter(delay);
        }
    }

    private void send(Reply reply, Route route, RequestGuard guard) throws IOException, InterruptedException {
        response.setStatus(reply.status());
        if (reply.status() == 204) {
            response.getHeaders().remove("Content-Type");
        }
        if (!route.streaming() && body.hasUnreadBytes() && !request.consumeAvailable()) {
            response.getHeaders().put("Connection", "close");
        }
        ResponseStream stream = new ResponseStream(
                response,
                guard,
                route.streaming() ? null : server.config().limits().transferTimeout());
        out = stream;
        reply.body().writeTo(stream);
        stream.finish();
    }

    /** Jetty may start the connection's next request as soon as the callback completes, so that comes last. */
    private void complete(@Nullable HttpError failure) {
        boolean started = response.isCommitted();
        try {
            body.release();
            report(failure == null || started ? response.getStatus() : failure.status());
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "Failed to record HTTP request {} on {}",
                    routeName,
                    server.config().name(),
                    e);
        } finally {
            ticket.release();
            server.reaper().setBusy(connection, false);
            if (closeAfterResponse && !started) {
                response.getHeaders().put("Connection", "close");
            } else if (closeAfterResponse) {
                connection.getEndPoint().close();
            }
            if (failure == null) {
                callback.succeeded();
            } else if (started) {
                callback.failed(new EofException("The response is incomplete"));
            } else if (body.hasUnreadBytes()) {
                Responses.sendErrorAndDiscardBody(request, response, failure, errors, callback);
            } else {
                Responses.sendError(response, failure, errors, callback);
            }
        }
    }

    private void report(int status) {
        if (caller != null) {
            long sentBytes = out == null ? 0 : out.sentBytes();
            server.accessControl()
                    .completed(
                            caller,
                            new RequestSummary(
                                    routeName,
                                    status,
                                    body.receivedBytes(),
                                    sentBytes,
                                    System.nanoTime() - startNanos));
        }
    }
}
