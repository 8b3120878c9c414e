/**
 * The keys, framing and encryption of the backups that brokers write to the bucket and the restore command reads. Read
 * {@link BackupKey}, then {@link BackupFormat}.
 */
@NullMarked
package io.odradek.wire.backup;

import org.jspecify.annotations.NullMarked;
