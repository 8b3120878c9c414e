package io.odradek.controller.state;

import io.odradek.controller.image.DelegationToken;
import io.odradek.controller.image.TokenRecords;
import java.util.Map;

/** Removes delegation tokens that are not valid any more. */
final class ExpiredTokens {
    private ExpiredTokens() {}

    /**
     * Answers how many they were.
     *
     * @param wallMs since 1970
     * @param removedEarlier those of earlier batches
     */
    static Decision<Integer> remove(CommandContext context, long wallMs, int removedEarlier) {
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        for (Map.Entry<String, DelegationToken> entry :
                context.image().access().tokens().entrySet()) {
            if (entry.getValue().isExpired(wallMs)) {
                metadataBatchBuilder.add(TokenRecords.remove(entry.getKey()));
            }
            if (metadataBatchBuilder.full()) {
                int removed = removedEarlier + metadataBatchBuilder.records().size();
                return Decision.partial(metadataBatchBuilder.records(), removed, next -> remove(next, wallMs, removed));
            }
        }
        return Decision.of(metadataBatchBuilder.records(), removedEarlier + metadataBatchBuilder.records().size());
    }
}
