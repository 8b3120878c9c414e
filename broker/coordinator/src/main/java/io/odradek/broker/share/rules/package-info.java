/**
 * The delivery rules of a share partition: which records are available, which member has acquired them, and how their
 * states change. Pure. Begin with {@link InFlightRecords}.
 */
@NullMarked
package io.odradek.broker.share.rules;

import org.jspecify.annotations.NullMarked;
