package io.odradek.log.io;

/**
 * The page cache miss that {@link Impatience} throws.
 *
 * @deprecated use {@link PageCacheMissException}, which {@link NonBlockingReader} throws
 */
@Deprecated
public final class ColdRead extends Exception {
    private final PageCacheMissException miss;

    ColdRead(PageCacheMissException miss) {
        super(miss.getMessage(), null, false, false);
        this.miss = miss;
    }

    /** See {@link PageCacheMissException#prefetch}. */
    public void bring() {
        miss.prefetch();
    }
}
