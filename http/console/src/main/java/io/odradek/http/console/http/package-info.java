/**
 * What all pages of the web console share beyond the HTTP server: lenient {@link RequestParams}, {@link ListPage}, the
 * messages of {@link ConsoleErrors}, and {@link StaticAssets}.
 */
@NullMarked
package io.odradek.http.console.http;

import org.jspecify.annotations.NullMarked;
