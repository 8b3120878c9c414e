package io.odradek.broker.history;

import io.odradek.common.history.HistoryFormat;
import io.odradek.common.history.HistoryStream;
import java.nio.file.Path;

/**
 * The settings of a node's history.
 *
 * @param metadataLogDir the formatted directory that contains the history's own
 * @param retentionBytes for all streams together
 * @param retentionMs negative for no limit
 */
public record HistorySettings(
        String clusterId, int nodeId, boolean controller, Path metadataLogDir, int retentionBytes, long retentionMs) {
    Path directory() {
        return metadataLogDir.resolve(HistoryFormat.DIRECTORY);
    }

    int retentionBytes(HistoryStream stream) {
        return retentionBytes / (stream == HistoryStream.METADATA ? 2 : 4);
    }

    /** Whether something that was written at {@code timeMs} is past its retention. */
    boolean isExpired(long timeMs, long nowMs) {
        return retentionMs >= 0 && nowMs - timeMs > retentionMs;
    }
}
