/**
 * An SLF4J provider that passes each line to the cluster whose thread wrote it. A thread inherits its {@link LogSource}
 * from its creator.
 */
@NullMarked
package io.odradek.testkit.node.log;

import org.jspecify.annotations.NullMarked;
