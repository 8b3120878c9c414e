/** What the parts of mirroring share: the broker that hosts them, a mirror's settings, and how they wait and fail. */
@NullMarked
package io.odradek.broker.mirror.host;

import org.jspecify.annotations.NullMarked;
