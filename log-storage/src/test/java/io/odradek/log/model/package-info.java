/** The model-based test of a log. It uses only the public API, as a broker does. */
@NullMarked
package io.odradek.log.model;

import org.jspecify.annotations.NullMarked;
