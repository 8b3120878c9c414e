package io.odradek.http.server;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Jetty's handler. It only admits a request and starts its thread, so that Jetty's few threads never block. */
final class RequestAcceptor extends Handler.Abstract {
    private final JettyServer.Context context;
    private final Admission admission;
    private final Executor requestThreads;

    RequestAcceptor(JettyServer.Context context, Admission admission, Executor requestThreads) {
        super(InvocationType.NON_BLOCKING);
        this.context = context;
        this.admission = admission;
        this.requestThreads = requestThreads;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        // The idle timeout applies to a stalled read or write, not to a handler that waits for the cluster.
        request.addIdleTimeoutListener(_ -> false);
        Request.addCompletionListener(request, _ -> context.config().responses().add(response.getStatus()));
        try {
            start(request, response, callback);
        } catch (HttpError e) {
            ErrorFormat format = context.router().errors();
            if (RequestBody.isPresent(request)) {
                Responses.sendErrorAndDiscardBody(request, response, e, format, callback);
            } else {
                Responses.sendError(response, e, format, callback);
            }
        }
        return true;
    }

    private void start(Request request, Response response, Callback callback) {
        Admission.Ticket ticket = admission.admit();
        try {
            requestThreads.execute(new RequestCall(context, request, response, callback, ticket));
        } catch (RejectedExecutionException e) {
            ticket.release();
            throw Admission.shuttingDown();
        }
    }
}
