package io.odradek.log.azure;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpPipelineCallContext;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.policy.HttpPipelineSyncPolicy;

/**
 * Fails a request by its response's status and headers. The SDK would first parse the body, and so lose the status of a
 * proxy's error page. Thread-safe.
 */
final class ResponseCheck extends HttpPipelineSyncPolicy {
    private static final HttpHeaderName ERROR_CODE = HttpHeaderName.fromString("x-ms-error-code");

    /** An error, or a successful response that is not from a Blob service. */
    static final class Rejection extends RuntimeException {
        final int status;

        /** Empty if the response has none. */
        final String code;

        private Rejection(int status, String code) {
            this.status = status;
            this.code = code;
        }
    }

    @Override
    protected HttpResponse afterReceivedResponse(HttpPipelineCallContext context, HttpResponse response) {
        if (response.getStatusCode() < 300 && response.getHeaderValue(HttpHeaderName.X_MS_REQUEST_ID) != null) {
            return response;
        }
        try (response) {
            String code = response.getHeaderValue(ERROR_CODE);
            throw new Rejection(response.getStatusCode(), code != null && code.matches("\\w{1,60}") ? code : "");
        }
    }
}
