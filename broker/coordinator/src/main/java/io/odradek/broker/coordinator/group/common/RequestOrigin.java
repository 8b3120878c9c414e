package io.odradek.broker.coordinator.group.common;

/**
 * The client behind a coordinator request.
 *
 * @param apiVersion of the request, for responses that differ by version
 * @param clientId empty if the client sent none
 * @param clientHost the client's address, as group descriptions show it
 * @param visibility which topics it may describe
 * @param principal such as {@code User:anna}; empty if unknown
 */
public record RequestOrigin(
        short apiVersion, String clientId, String clientHost, TopicVisibility visibility, String principal) {
    public RequestOrigin(short apiVersion, String clientId, String clientHost, TopicVisibility visibility) {
        this(apiVersion, clientId, clientHost, visibility, "");
    }
}
