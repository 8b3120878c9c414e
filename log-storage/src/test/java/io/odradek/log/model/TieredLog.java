package io.odradek.log.model;

import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.TimestampedOffset;
import io.odradek.log.remote.ReadMode;
import io.odradek.log.remote.RemoteLog;
import io.odradek.log.remote.RemoteRead;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Both tiers, as a leader serves them: from the bucket below {@code localFrom}. */
record TieredLog(RemoteLog remote, PartitionLog local, long localFrom) implements ReadableLog {

    @Override
    public long logStartOffset() {
        return remote.logStartOffset();
    }

    @Override
    public long logEndOffset() {
        return local.logEndOffset();
    }

    @Override
    public long trailingGapFrom() {
        return remote.endOffset() == logEndOffset() ? logStartOffset() : logEndOffset();
    }

    @Override
    public @Nullable Response fetch(Reader reader, long offset, int maxBytes, long limit) throws IOException {
        ReadMode mode = reader == Reader.FOLLOWER ? ReadMode.BATCHES : ReadMode.RECORDS;
        RemoteRead read = offset >= localFrom
                ? new RemoteRead.Local(offset)
                : remote.read(mode, offset, maxBytes, limit, true).join();
        return switch (read) {
            case RemoteRead.Batches batches ->
                new Response(batches.slice(), reader == Reader.READ_COMMITTED ? batches.aborted() : List.of());
            case RemoteRead.Local(long from) -> new Local(local).fetch(reader, from, maxBytes, limit);
            case RemoteRead.Empty _ -> null;
            case RemoteRead.Deleted _ -> throw new AssertionError("read below the log start offset");
        };
    }

    @Override
    public Optional<TimestampedOffset> firstAtOrAfter(long timestamp) throws IOException {
        Optional<TimestampedOffset> found = remote.firstAtOrAfter(timestamp).join();
        return found.isPresent() ? found : local.firstAtOrAfter(timestamp, localFrom);
    }

    @Override
    public Optional<TimestampedOffset> maxTimestamp() throws IOException {
        Optional<TimestampedOffset> older = remote.maxTimestamp().join();
        long toBeat = older.map(TimestampedOffset::timestamp).orElse(-1L);
        return local.maxTimestamp(localFrom)
                .filter(newer -> newer.timestamp() > toBeat)
                .or(() -> older);
    }

    @Override
    public int epochAt(long offset) {
        return offset >= localFrom
                ? local.epochAt(offset)
                : remote.epochAt(offset).join();
    }
}
