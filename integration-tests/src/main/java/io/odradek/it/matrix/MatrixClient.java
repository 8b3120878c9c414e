package io.odradek.it.matrix;

import java.util.List;
import java.util.Set;

/**
 * A row of the matrix.
 *
 * @param name what {@code --only} and the log folder call it
 * @param title the client's own name
 * @param version and how it is set up, where that matters
 * @param directory below {@code client-matrix/clients}
 * @param variant the first argument of the folder's {@code run}
 * @param debian the packages it needs
 * @param zstdError what it says about a topic compressed with zstd, a regular expression; unused if
 *     it reads zstd
 */
record MatrixClient(
        String name,
        String title,
        String version,
        String directory,
        String variant,
        List<String> debian,
        Set<Capability> capabilities,
        String zstdError) {

    /** What not every client can do. */
    enum Capability {
        CONSUME,
        GROUP,
        TRANSACTIONS,
        /** Its consumer passes on records of aborted transactions, too: it does not leave them out. */
        SHOWS_ABORTED,
        /** Says of every record when it is acknowledged, not only of all at the end. */
        PER_RECORD_ACKS,
        /** Decodes snappy and lz4 as it is installed here; every client decodes gzip. */
        SNAPPY_AND_LZ4,
        ZSTD,
        /**
         * Decodes zstd, yet fetches in a version that does not say so: refused where the topic is
         * zstd's.
         */
        ZSTD_WITH_OLD_FETCH,
        /** Can log in by SCRAM and encrypt, as it is installed here. */
        SASL_SSL,
        /** Fetches so as before 0.11, so the broker unpacks every codec for it. */
        DOWN_CONVERTED
    }

    MatrixClient {
        debian = List.copyOf(debian);
        capabilities = Set.copyOf(capabilities);
    }

    boolean can(Capability capability) {
        return capabilities.contains(capability);
    }
}
