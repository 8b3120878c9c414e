/**
 * The one HTTP server of the console, the registry and the REST proxy. It knows no particular API, and no Jetty type
 * appears in a public signature. Read {@link Route}, then {@link RequestCall}, which takes a request through every
 * check in order, and {@link JettyServer}.
 */
@NullMarked
package io.odradek.http.server;

import org.jspecify.annotations.NullMarked;
