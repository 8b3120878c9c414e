package io.odradek.controller.state.replica;

import io.odradek.config.LogKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.config.TieringFeature;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The controller command that unregisters a permanently removed broker. Its replicas stay assigned to it, but its cordon ends. */
public record UnregisterBroker(int brokerId) {

    public Decision<ApiError> decide(CommandContext context) {
        @Nullable BrokerImage broker = context.image().brokers().get(brokerId);
        if (broker == null) {
            return Decision.reply(
                    new ApiError(ErrorCode.BROKER_ID_NOT_REGISTERED, "Broker " + brokerId + " is not registered."));
        }
        return BrokerStateChanges.removeFromIsrs(
                context,
                Set.of(brokerId),
                DepartingReplicas.of(Set.of(brokerId)),
                ApiError.NONE,
                (_, partitionChanges) -> {
                    List<MetadataRecord> records = new ArrayList<>(partitionChanges);
                    records.add(MetadataRecords.unregister(brokerId, broker.epoch()));
                    records.addAll(TieringFeature.onUnregistration(context.image(), brokerId));
                    ConfigResource resource = ConfigResource.broker(brokerId);
                    if (context.image().configsOf(resource).containsKey(LogKeys.CORDONED.name())) {
                        records.add(MetadataRecords.config(resource, LogKeys.CORDONED.name(), null));
                    }
                    return Decision.of(records, ApiError.NONE).andThen(s -> s.remove(brokerId));
                });
    }
}
