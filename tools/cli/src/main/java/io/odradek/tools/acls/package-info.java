/** {@code kafka-acls}: lists, adds and removes ACLs. */
@NullMarked
package io.odradek.tools.acls;

import org.jspecify.annotations.NullMarked;
