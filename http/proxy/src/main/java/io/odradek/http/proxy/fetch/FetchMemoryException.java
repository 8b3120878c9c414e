package io.odradek.http.proxy.fetch;

/** {@link FetchMemory} is exhausted for now. The {@link Fetcher} catches this, backs off and fetches again. */
final class FetchMemoryException extends RuntimeException {
    FetchMemoryException() {
        super("The memory for fetched records is exhausted", null, false, false);
    }
}
