package io.odradek.log.remote;

import java.util.UUID;

/** The partition to which an object belongs, as its footer records. */
public record RemotePartition(UUID topicId, int partition) {}
