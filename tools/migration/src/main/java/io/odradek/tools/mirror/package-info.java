/**
 * The commands for a migration by mirroring: {@code kafka-verify-mirror.sh}, {@code kafka-switch-mirror.sh}, and the
 * checks that {@code connect-mirror-maker.sh} runs before it starts Apache's MirrorMaker. Both commands connect through
 * {@link MirrorClusterOptions}.
 */
@NullMarked
package io.odradek.tools.mirror;

import org.jspecify.annotations.NullMarked;
