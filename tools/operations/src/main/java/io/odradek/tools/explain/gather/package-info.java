/**
 * Collects the facts for {@code kafka-explain.sh} from a cluster. It changes nothing, every wait has a deadline, and
 * every failed request is recorded as a missing fact. Begin with {@link FactCollector}.
 */
@NullMarked
package io.odradek.tools.explain.gather;

import org.jspecify.annotations.NullMarked;
