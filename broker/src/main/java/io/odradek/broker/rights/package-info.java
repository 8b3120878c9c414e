/**
 * What a client may do: the ACLs of the metadata log, judged as Apache Kafka's StandardAuthorizer does,
 * in front of the handlers, which know nothing of it. {@link io.odradek.broker.rights.ApiGuards} lists what
 * each API needs.
 */
@NullMarked
package io.odradek.broker.rights;

import org.jspecify.annotations.NullMarked;
