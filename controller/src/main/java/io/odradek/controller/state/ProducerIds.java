package io.odradek.controller.state;

import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.controller.record.MetadataRecords;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.BrokerEpochs;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.wire.api.ErrorCode;
import java.util.List;

/** Allocates producer ids in blocks; no id is issued twice in the life of the cluster. */
public final class ProducerIds {
    public static final int BLOCK = 1000;

    private ProducerIds() {}

    public record Reply(ApiError error, long firstProducerId, int count) {}

    static Decision<Reply> allocate(CommandContext context, int brokerId, long brokerEpoch) {
        ApiError error = BrokerEpochs.check(context, brokerId, brokerEpoch);
        if (error.isError()) {
            return Decision.reply(new Reply(error, -1, 0));
        }
        long first = ProducerIdRanges.nextBlock(context.image(), BLOCK);
        if (first < 0 || first > Long.MAX_VALUE - BLOCK) {
            return Decision.reply(new Reply(
                    new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, "The producer id space is exhausted."), -1, 0));
        }
        return Decision.of(
                List.of(MetadataRecords.producerIds(brokerId, brokerEpoch, first + BLOCK)),
                new Reply(ApiError.NONE, first, BLOCK));
    }
}
