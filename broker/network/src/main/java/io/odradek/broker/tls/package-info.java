/**
 * TLS for both ends of a connection: loads keystores and truststores in the common formats, reloads them, and selects
 * protocols and cipher suites. The network layer decides what is encrypted and when. Read {@link TlsConfigurer}, then
 * {@link KeyStoreReloader} and {@link ListenerTls}.
 */
@NullMarked
package io.odradek.broker.tls;

import org.jspecify.annotations.NullMarked;
