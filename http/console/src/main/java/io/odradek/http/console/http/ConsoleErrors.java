package io.odradek.http.console.http;

import io.odradek.http.server.HttpError;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import java.util.Objects;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The errors of the web console. Each message gives the cause and the next step. */
public final class ConsoleErrors {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleErrors.class);

    private ConsoleErrors() {}

    public static HttpError invalid(String message) {
        return new HttpError(400, message);
    }

    public static HttpError busy() {
        return new HttpError(
                503, "This console is busy with other requests: try again, or use another node's console.");
    }

    public static HttpError noRecord(long offset) {
        return new HttpError(
                404, "There is no record at offset %d, or it is not due yet: search again.".formatted(offset));
    }

    public static HttpError slowStore(int partition, long offset) {
        return new HttpError(
                504,
                "Offset %d of partition %d has not arrived from the object store yet: try again, or see Explain."
                        .formatted(offset, partition));
    }

    public static HttpError fetchQuotaExceeded(int throttleMs) {
        return new HttpError(
                429,
                "This user's fetch quota is exceeded: try again in %d s.".formatted(Math.ceilDiv(throttleMs, 1000)));
    }

    public static HttpError of(Exception failure) {
        Throwable cause = Launcher.cause(failure);
        String message = Objects.toString(cause.getMessage(), cause.getClass().getSimpleName());
        return switch (cause) {
            case HttpError error -> error;
            case CommandException _ -> invalid(message);
            case AuthorizationException denied ->
                new HttpError(
                        403,
                        "The ACLs of %s do not allow this user to do that: ask an administrator for access."
                                .formatted(resource(denied)));
            case AuthenticationException _ ->
                new HttpError(
                        502,
                        ("The cluster rejected the console's authentication (%s): sign in again, or check"
                                        + " console.client.config.")
                                .formatted(message));
            case SecurityDisabledException _ ->
                new HttpError(
                        409,
                        "This cluster has no authorizer, so every client may do everything: set"
                                + " authorizer.class.name to use ACLs.");
            case UnknownTopicOrPartitionException _, GroupIdNotFoundException _ -> new HttpError(404, message);
            case GroupNotEmptyException _ -> invalid("The group has members: stop its consumers first.");
            case GroupSubscribedToTopicException _ ->
                invalid("Members of the group subscribe to the topic: stop them first.");
            case TimeoutException _ ->
                new HttpError(
                        504,
                        "The cluster did not respond in time, though a change may still take effect: see"
                                + " Explain, or reload.");
            case RetriableException _ -> new HttpError(503, message);
            case ApiException _ -> invalid(message);
            default -> {
                LOG.warn("Failed to handle a web console request", failure);
                yield new HttpError(500, "The console failed to handle the request: the node's log has the cause.");
            }
        };
    }

    private static String resource(AuthorizationException denied) {
        return switch (denied) {
            case TopicAuthorizationException _ -> "the topic";
            case GroupAuthorizationException _ -> "the group";
            case TransactionalIdAuthorizationException _ -> "the transactional id";
            default -> "the cluster";
        };
    }
}
