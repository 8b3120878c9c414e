/** Which metadata is secret. Pure; separate from the image because it depends on the config keys. */
@NullMarked
package io.odradek.controller.image.secret;

import org.jspecify.annotations.NullMarked;
