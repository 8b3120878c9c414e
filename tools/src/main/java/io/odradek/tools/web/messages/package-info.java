/** Reading and writing records within fixed bounds of memory and time, whatever a topic holds. */
@NullMarked
package io.odradek.tools.web.messages;

import org.jspecify.annotations.NullMarked;
