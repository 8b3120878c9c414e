/**
 * The commands of a migration by mirroring: {@code kafka-verify-mirror.sh}, {@code kafka-switch-mirror.sh}, and what {@code
 * connect-mirror-maker.sh} does before it becomes Apache's MirrorMaker.
 */
@NullMarked
package io.odradek.tools.mirror;

import org.jspecify.annotations.NullMarked;
