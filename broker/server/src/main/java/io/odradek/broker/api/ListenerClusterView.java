package io.odradek.broker.api;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster metadata as seen by clients of one listener: a broker counts as alive only if it is unfenced and has an
 * endpoint for that listener.
 */
final class ListenerClusterView {
    /** A broker and its endpoint for this listener. */
    record Node(int id, BrokerImage.Endpoint endpoint, String rack, boolean fenced) {}

    private final ClusterImage image;
    private final String listener;
    private final List<Node> alive = new ArrayList<>();
    private final Set<Integer> aliveIds = new HashSet<>();

    ListenerClusterView(ClusterImage image, String listener) {
        this.image = image;
        this.listener = listener;
        for (Node node : nodes()) {
            if (!node.fenced()) {
                alive.add(node);
                aliveIds.add(node.id());
            }
        }
    }

    ClusterImage image() {
        return image;
    }

    /** Returns all registered brokers with an endpoint for this listener, sorted by id. */
    List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        for (BrokerImage broker : image.brokers().values()) {
            Optional<BrokerImage.Endpoint> endpoint = broker.endpoint(listener);
            if (endpoint.isPresent()) {
                nodes.add(new Node(broker.id(), endpoint.get(), broker.rack(), broker.fenced()));
            }
        }
        nodes.sort(Comparator.comparingInt(Node::id));
        return nodes;
    }

    List<Node> alive() {
        return alive;
    }

    boolean isAlive(int brokerId) {
        return aliveIds.contains(brokerId);
    }

    /** Whether a broker is registered and unfenced, even if it has no endpoint for this listener. */
    boolean isUnfenced(int brokerId) {
        BrokerImage broker = image.brokers().get(brokerId);
        return broker != null && !broker.fenced();
    }

    List<Integer> offline(List<Integer> replicas) {
        return replicas.stream().filter(id -> !isUnfenced(id)).toList();
    }

    List<Integer> onlyAlive(List<Integer> replicas) {
        return replicas.stream().filter(this::isAlive).toList();
    }

    /**
     * Returns the broker to advertise as the controller. Any live broker forwards admin requests, so this broker is
     * preferred if it is alive.
     */
    int controllerId(int self) {
        return isAlive(self) || alive.isEmpty() ? self : alive.getFirst().id();
    }
}
