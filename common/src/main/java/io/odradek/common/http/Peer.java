package io.odradek.common.http;

import java.net.InetSocketAddress;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a connection. Forwarding headers never affect it.
 *
 * @param tlsSession has the verified client certificate, if any; null without TLS
 */
public record Peer(InetSocketAddress address, @Nullable SSLSession tlsSession) {}
