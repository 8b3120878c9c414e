@NullMarked
package io.odradek.tools.provision;

import org.jspecify.annotations.NullMarked;
