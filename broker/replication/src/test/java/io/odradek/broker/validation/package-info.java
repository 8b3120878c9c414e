@NullMarked
package io.odradek.broker.validation;

import org.jspecify.annotations.NullMarked;
