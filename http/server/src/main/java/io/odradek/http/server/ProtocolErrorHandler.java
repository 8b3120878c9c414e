package io.odradek.http.server;

import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Gives the errors that Jetty raises itself, such as for an invalid URI, the same body as all others. */
final class ProtocolErrorHandler implements Request.Handler {
    private final ErrorFormat format;
    private final HttpLimits limits;

    ProtocolErrorHandler(ErrorFormat format, HttpLimits limits) {
        this.format = format;
        this.limits = limits;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        String reason = HttpStatus.getMessage(status);
        if (request.getAttribute(ErrorHandler.ERROR_EXCEPTION) instanceof HttpException e) {
            status = e.getCode();
            reason = e.getReason() == null ? HttpStatus.getMessage(status) : e.getReason();
        }
        String message = switch (status) {
            case 414, 431 -> "The URL and headers exceed the limit of " + limits.maxHeaderBytes() + " bytes.";
            case 400 ->
                "The request is not valid HTTP: " + reason + ". Special characters in a URL must be"
                        + " percent-encoded, and % itself written as %25.";
            default -> "The request was refused: " + reason + ".";
        };
        Responses.sendError(response, new HttpError(status, message), format, callback);
        return true;
    }
}
