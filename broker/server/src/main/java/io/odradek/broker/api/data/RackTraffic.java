package io.odradek.broker.api.data;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.config.RackKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of records that a broker exchanges with each rack. Only brokers' racks count as such, so that clients cannot create
 * series. Thread-safe.
 */
public final class RackTraffic implements MetadataListener {
    public static final String UNKNOWN = "unknown";

    private static final Set<ApiKey> COUNTED = Set.of(ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.SHARE_FETCH);

    /** The broker receives produced records, and sends the others. */
    public enum Kind {
        PRODUCE,
        FETCH,
        REPLICATION
    }

    public record Flow(Kind kind, String peerRack) {}

    private final List<RackKeys.Subnet> subnets;
    private final Map<Flow, LongAdder> bytes = new ConcurrentHashMap<>();
    private volatile Map<Integer, String> rackByBroker = Map.of();
    private volatile Set<String> racks = Set.of();

    public RackTraffic(List<RackKeys.Subnet> subnets) {
        this.subnets = subnets;
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (!delta.brokers().isEmpty()) {
            rackByBroker = image.brokers().values().stream()
                    .filter(broker -> !broker.rack().isEmpty())
                    .collect(Collectors.toUnmodifiableMap(BrokerImage::id, BrokerImage::rack));
            racks = Set.copyOf(rackByBroker.values());
        }
    }

    /** The bytes since the start. */
    public Map<Flow, Long> totals() {
        return bytes.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().sum()));
    }

    public HandlerRegistry around(HandlerRegistry all) {
        return all.wrap(handler -> COUNTED.contains(handler.key()) ? new Counting<>(handler, this) : handler);
    }

    private record Counting<Q extends Request>(ApiHandler<Q> delegate, RackTraffic traffic)
            implements DelegatingHandler<Q> {
        @Override
        public void handle(RequestContext context, Q request, Responder responder) {
            if (traffic.racks.isEmpty()) {
                delegate.handle(context, request, responder);
                return;
            }
            Flow flow = traffic.flowOf(context, request);
            if (request instanceof ProduceRequest produce) {
                traffic.add(flow, recordBytes(produce));
                delegate.handle(context, request, responder);
            } else {
                delegate.handle(context, request, DelegatingResponder.mapping(responder, response -> {
                    traffic.add(flow, recordBytes(response));
                    return response;
                }));
            }
        }
    }

    private Flow flowOf(RequestContext context, Request request) {
        if (request instanceof FetchRequest fetch) {
            int follower = Math.max(fetch.replicaId(), fetch.replicaState().replicaId());
            if (follower >= 0) {
                return new Flow(Kind.REPLICATION, rackByBroker.getOrDefault(follower, UNKNOWN));
            }
            if (racks.contains(fetch.rackId())) {
                return new Flow(Kind.FETCH, fetch.rackId());
            }
        }
        return new Flow(
                request instanceof ProduceRequest ? Kind.PRODUCE : Kind.FETCH, rackOfHost(context.clientHost()));
    }

    private String rackOfHost(String host) {
        for (RackKeys.Subnet subnet : subnets) {
            if (subnet.block().contains(host)) {
                return racks.contains(subnet.rack()) ? subnet.rack() : UNKNOWN;
            }
        }
        return UNKNOWN;
    }

    private void add(Flow flow, long recordBytes) {
        if (recordBytes > 0) {
            bytes.computeIfAbsent(flow, _ -> new LongAdder()).add(recordBytes);
        }
    }

    private static long recordBytes(ProduceRequest request) {
        long sum = 0;
        for (var topic : request.topicData()) {
            for (var partition : topic.partitionData()) {
                sum += sizeOf(partition.records());
            }
        }
        return sum;
    }

    private static long recordBytes(Response response) {
        long sum = 0;
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.responses()) {
                for (var partition : topic.partitions()) {
                    sum += sizeOf(partition.records());
                }
            }
        } else if (response instanceof ShareFetchResponse share) {
            for (var topic : share.responses()) {
                for (var partition : topic.partitions()) {
                    sum += sizeOf(partition.records());
                }
            }
        }
        return sum;
    }

    private static int sizeOf(@Nullable RecordData records) {
        return records == null ? 0 : records.sizeInBytes();
    }
}
