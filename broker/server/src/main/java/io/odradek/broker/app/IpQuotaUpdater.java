package io.odradek.broker.app;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.net.SocketServer;
import io.odradek.controller.image.AccessImage;
import io.odradek.controller.image.AccessImage.QuotaEntity;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.quota.QuotaType;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the per-IP connection creation rate quotas of the metadata to the socket server. Confined to the control
 * event loop.
 */
final class IpQuotaUpdater implements MetadataListener {
    private static final Logger LOG = LoggerFactory.getLogger(IpQuotaUpdater.class);

    private final SocketServer port;
    private @Nullable PMap<QuotaEntity, PMap<String, Double>> lastQuotas;

    IpQuotaUpdater(SocketServer port) {
        this.port = port;
    }

    @SuppressWarnings("ReferenceEquality") // The map is immutable, so any change yields a new instance.
    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        if (image.access().quotas() != lastQuotas) {
            lastQuotas = image.access().quotas();
            apply(lastQuotas);
        }
    }

    private void apply(PMap<QuotaEntity, PMap<String, Double>> quotas) {
        Map<InetAddress, Double> ratesByAddress = new HashMap<>();
        OptionalDouble defaultRate = OptionalDouble.empty();
        for (Map.Entry<QuotaEntity, PMap<String, Double>> entry : quotas.entrySet()) {
            @Nullable String address = entry.getKey().parts().get("ip");
            @Nullable Double rate = entry.getValue().get(QuotaType.CONNECTIONS.key());
            if (address == null || rate == null) {
                continue;
            }
            if (address.equals(AccessImage.DEFAULT_NAME)) {
                defaultRate = OptionalDouble.of(rate);
                continue;
            }
            try {
                ratesByAddress.put(InetAddress.getByName(address), rate);
            } catch (UnknownHostException e) {
                LOG.warn("Failed to apply the connection rate quota of IP address {}: {}", address, e.getMessage());
            }
        }
        port.limitRates(ratesByAddress, defaultRate);
    }
}
