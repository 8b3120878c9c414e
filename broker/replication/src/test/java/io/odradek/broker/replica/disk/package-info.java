@NullMarked
package io.odradek.broker.replica.disk;

import org.jspecify.annotations.NullMarked;
