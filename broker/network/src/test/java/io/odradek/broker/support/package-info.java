/**
 * Test utilities shared by several packages: a raw Kafka client, a manually driven event loop, a token signer and a
 * buffer leak detector.
 */
@NullMarked
package io.odradek.broker.support;

import org.jspecify.annotations.NullMarked;
