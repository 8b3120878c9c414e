/**
 * The leader's uploads: when they are due, and how records become committed objects.
 *
 * <p>Only decided records are uploaded ({@code PartitionUploader}), so one object answers a {@code read_committed}
 * fetch. Read it, then {@link UploadRound} and {@link ObjectPipeline}.
 */
@NullMarked
package io.odradek.broker.tiering.upload;

import org.jspecify.annotations.NullMarked;
