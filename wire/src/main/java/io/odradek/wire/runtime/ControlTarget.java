package io.odradek.wire.runtime;

import io.grpc.Attributes;
import io.grpc.ClientTransportFilter;
import io.grpc.EquivalentAddressGroup;
import io.grpc.Grpc;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Creates gRPC channels to other nodes, resolving host names through {@link Names}. gRPC's own resolver throws when a
 * channel is created for a name that is not a valid DNS name, such as {@code kafka_1}. Here an invalid host or port
 * fails the channel's calls instead.
 */
public final class ControlTarget {
    /**
     * The largest response from a controller to a broker. The response to a request that creates the maximum number of
     * topics, with the longest names and all their configs, takes less than three quarters of it.
     */
    public static final int ANSWER_BYTES_MAX = 32 << 20;

    /** The largest body of a request that a broker forwards to a controller. */
    public static final int REQUEST_BYTES_MAX = 8 << 20;

    /** Further calls on a connection to a controller wait in the caller's queue. */
    public static final int CALLS_PER_CONNECTION_MAX = 1_000;

    private static final String SCHEME = "odradek";

    /** Runs when the first channel is built. An embedded node builds none, and so leaves the JVM's loggers alone. */
    private static final class GrpcSetup {
        /** gRPC would warn on every failed lookup; the caller already logs that once. */
        private static final Logger CHANNELS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

        static {
            CHANNELS.setLevel(Level.SEVERE);
            NameResolverRegistry.getDefaultRegistry().register(new Provider());
        }

        /** Triggers class initialization. */
        static void ensure() {}
    }

    private ControlTarget() {}

    /**
     * Starts building a channel to a node. The connection is always direct: only gRPC's own resolver consults the JVM's
     * proxy settings, which are meant for external traffic.
     *
     * @param builder creates a builder from a target, such as {@code NettyChannelBuilder::forTarget}
     */
    public static <B extends ManagedChannelBuilder<B>> B channel(String host, int port, Function<String, B> builder) {
        GrpcSetup.ensure();
        return builder.apply(target(host, port)).addTransportFilter(new AddressRecorder(host));
    }

    /** Describes a failed call in one line, without gRPC's stack trace. */
    public static String why(Status status) {
        String description = status.getDescription() == null
                ? ""
                : " " + status.getDescription().lines().findFirst().orElse("");
        @Nullable Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return status.getCode() + description + (cause == null ? "" : " (" + cause.getMessage() + ")");
    }

    private static String target(String host, int port) {
        try {
            return new URI(SCHEME, "", "/" + host + ":" + port, null, null).toASCIIString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("every path can be quoted", e);
        }
    }

    /** Records which of a host's addresses accepted the connection. */
    private static final class AddressRecorder extends ClientTransportFilter {
        private final String host;

        AddressRecorder(String host) {
            this.host = host;
        }

        @Override
        public Attributes transportReady(Attributes attributes) {
            if (attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress at) {
                Names.SHARED.reached(host, at.getAddress());
            }
            return attributes;
        }
    }

    private static final class Provider extends NameResolverProvider {
        @Override
        protected boolean isAvailable() {
            return true;
        }

        /** Below DNS, which remains the default for targets without a scheme. */
        @Override
        protected int priority() {
            return 0;
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
            if (!SCHEME.equals(target.getScheme())) {
                return null;
            }
            String address = target.getPath().substring(1);
            int colon = address.lastIndexOf(':');
            return new Lookup(
                    address.substring(0, colon),
                    Integer.parseInt(address.substring(colon + 1)),
                    args.getSynchronizationContext());
        }
    }

    /** Confined to the channel's synchronization context. */
    private static final class Lookup extends NameResolver {
        private final String host;
        private final int port;
        private final SynchronizationContext context;
        private @Nullable Listener2 listener;
        private boolean inFlight;
        private boolean usedCached;

        Lookup(String host, int port, SynchronizationContext context) {
            this.host = host;
            this.port = port;
            this.context = context;
        }

        /** The authority that the peer's certificate must match, if it presents one. */
        @Override
        public String getServiceAuthority() {
            try {
                return new URI(null, null, host, port, null, null, null).getAuthority();
            } catch (URISyntaxException e) {
                // No certificate can match such a name; the authority only has to be syntactically valid.
                return SCHEME;
            }
        }

        @Override
        public void start(Listener2 newListener) {
            listener = newListener;
            refresh();
        }

        @SuppressWarnings("ReferenceEquality") // Compares the futures by identity.
        @Override
        public void refresh() {
            if (inFlight || listener == null) {
                return;
            }
            inFlight = true;
            usedCached = false;
            @Nullable String invalid = Names.flaw(host, port).orElse(null);
            if (invalid != null) {
                context.execute(() -> failed(invalid));
                return;
            }
            Names.Answer result = Names.SHARED.find(host);
            if (result.soon() != result.sure()) {
                var _ = result.soon().thenAccept(found -> context.execute(() -> onCached(found)));
            }
            var _ = result.sure()
                    .whenComplete((found, problem) -> context.execute(() -> {
                        if (problem == null) {
                            inFlight = false;
                            found(found);
                        } else {
                            failed(Names.why(problem));
                        }
                    }));
        }

        private void onCached(List<InetAddress> known) {
            if (inFlight) {
                usedCached = true;
                found(known);
            }
        }

        private void found(List<InetAddress> addresses) {
            publish(StatusOr.fromValue(addresses.stream()
                    .map(a -> new InetSocketAddress(a, port))
                    .map(EquivalentAddressGroup::new)
                    .toList()));
        }

        private void failed(String reason) {
            inFlight = false;
            if (usedCached) {
                return; // A failed lookup does not invalidate the cached addresses, which may still work.
            }
            publish(StatusOr.fromStatus(
                    Status.UNAVAILABLE.withDescription(reason).withCause(new UnknownHostException(reason))));
        }

        private void publish(StatusOr<List<EquivalentAddressGroup>> result) {
            if (listener != null) {
                var _ = listener.onResult2(ResolutionResult.newBuilder()
                        .setAddressesOrError(result)
                        .build());
            }
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
