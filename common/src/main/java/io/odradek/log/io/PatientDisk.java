package io.odradek.log.io;

/** @deprecated renamed to {@link RetryingDisk} */
@Deprecated
public final class PatientDisk extends WrappedDisk {
    public PatientDisk(Disk disk, Runnable onRetry) {
        super(new RetryingDisk(disk, onRetry));
    }
}
