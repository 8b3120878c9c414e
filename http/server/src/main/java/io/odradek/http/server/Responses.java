package io.odradek.http.server;

import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Writes the headers of responses, and error responses. Nothing here blocks. */
final class Responses {
    private Responses() {}

    static void begin(Response response, int status, String mediaType) {
        response.setStatus(status);
        HttpFields.Mutable headers = response.getHeaders();
        headers.put("Content-Type", mediaType);
        // Bodies contain users' text, which a browser must never take for a page.
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put("Cache-Control", "no-store");
    }

    static void sendError(Response response, HttpError error, ErrorFormat format, Callback callback) {
        begin(response, error.status(), format.mediaType());
        // A handler may have described the file that it then failed to send.
        response.getHeaders().remove("Content-Length");
        response.getHeaders().remove("Content-Disposition");
        response.getHeaders().put("Content-Security-Policy", "default-src 'none'");
        error.headers().forEach(header -> response.getHeaders().add(header.getKey(), header.getValue()));
        response.write(
                true, StandardCharsets.UTF_8.encode(format.body().apply(error).toString()), callback);
    }

    /**
     * Refuses a request whose body has not been read, and then discards that body until the reaper closes the
     * connection. Closing it at once would reset it, and a client that is still sending would never see the error.
     */
    static void sendErrorAndDiscardBody(
            Request request, Response response, HttpError error, ErrorFormat format, Callback callback) {
        response.getHeaders().put("Connection", "close");
        Runnable discard = request.getHeaders().contains("Expect")
                ? callback::succeeded
                : () -> Content.Source.consumeAll(request, Callback.from(callback::succeeded));
        sendError(response, error, format, Callback.from(discard, callback::failed));
    }
}
