/**
 * The cluster metadata as an immutable image, and the replay of records that produces the next image. Pure. Together
 * with the config keys, the only controller code that brokers may import.
 */
@NullMarked
package io.odradek.controller.image;

import org.jspecify.annotations.NullMarked;
