package io.odradek.tools.transfer.kraft;

import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.kraft.KraftAbortTransaction;
import io.odradek.wire.kraft.KraftBeginTransaction;
import io.odradek.wire.kraft.KraftEndTransaction;
import io.odradek.wire.offline.OfflineController;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replays KRaft metadata records as Odradek's. A metadata transaction (KIP-868) is applied only once it has ended.
 * Confined to one thread.
 */
final class KraftReplay {

    static final int FRAME_VERSION = 1;

    private final OfflineController.Replay replay;

    /** New partitions arrive in any order, and are replayed in the order of their index. */
    private final List<MetadataRecord> partitions = new ArrayList<>();

    private @Nullable List<MetadataRecord> transaction;

    KraftReplay(OfflineController.Replay replay) {
        this.replay = replay;
    }

    void accept(WireReader in) {
        if (in.uvarint("frame") != FRAME_VERSION) {
            throw new IllegalStateException("its records do not use the frame version of Apache Kafka 3.0 and later");
        }
        int type = in.uvarint("type");
        short version = (short) in.uvarint("version");
        switch (type) {
            case KraftBeginTransaction.TYPE -> transaction = new ArrayList<>();
            case KraftAbortTransaction.TYPE -> transaction = null;
            case KraftEndTransaction.TYPE -> {
                List<MetadataRecord> completed = Objects.requireNonNullElse(transaction, List.of());
                transaction = null;
                completed.forEach(this::add);
            }
            default -> KraftRecordDecoder.read(type, version, in).ifPresent(this::add);
        }
    }

    private void add(MetadataRecord record) {
        if (transaction != null) {
            transaction.add(record);
        } else if (record.hasPartition()) {
            partitions.add(record);
        } else {
            flushPartitions();
            replay.accept(record);
        }
    }

    private void flushPartitions() {
        partitions.sort(Comparator.comparingInt(record -> record.getPartition().getPartition()));
        partitions.forEach(replay::accept);
        partitions.clear();
    }

    List<MetadataRecord> snapshot() {
        flushPartitions();
        return replay.snapshot();
    }
}
