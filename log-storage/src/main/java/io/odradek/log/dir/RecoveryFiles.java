package io.odradek.log.dir;

/** The names of the files that {@code kafka-storage.sh recover} reads and writes in a node's directories. */
public final class RecoveryFiles {

    /** A broker's copy of the metadata, in the format of {@link TransferFiles#write}. Brokers never read it. */
    public static final String METADATA_COPY = ".metadata-copy";

    /** Exists in the metadata directory while a recovery is changing the node, which must not start until it is gone. */
    public static final String UNFINISHED = ".recovery-unfinished";

    /** Replaces {@link #UNFINISHED} at the end. */
    public static final String RECEIPT = ".recovery-receipt";

    /** The directory that holds everything that recoveries have replaced. */
    public static final String BACKUP = ".recovery";

    /** Exists in each directory while {@code kafka-storage.sh restore} fills the node, which must not start until it is gone. */
    public static final String RESTORE_UNFINISHED = ".restore-unfinished";

    private RecoveryFiles() {}
}
