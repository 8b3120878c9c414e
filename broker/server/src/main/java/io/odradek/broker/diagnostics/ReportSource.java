package io.odradek.broker.diagnostics;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Collects one kind of report from the event loops. Thread-safe. */
interface ReportSource {
    CompletableFuture<Report> collect();

    static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> parts.stream().map(CompletableFuture::join).toList());
    }
}
