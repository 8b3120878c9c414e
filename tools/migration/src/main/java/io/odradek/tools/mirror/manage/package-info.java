/** {@code kafka-cluster-mirrors.sh}, which manages the mirrors that the brokers run themselves. */
@NullMarked
package io.odradek.tools.mirror.manage;

import org.jspecify.annotations.NullMarked;
