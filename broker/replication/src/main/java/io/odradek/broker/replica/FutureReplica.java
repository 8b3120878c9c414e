package io.odradek.broker.replica;

import java.util.UUID;

/**
 * Describes a future replica: the copy of a replica that is being moved to another log directory.
 *
 * @param directory the id of the destination directory
 * @param lag the number of offsets still to copy
 */
public record FutureReplica(String topic, int partition, UUID directory, long sizeInBytes, long lag) {}
