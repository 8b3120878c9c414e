/** What the tests of all modules share: how much random work they do, from which seeds, and what they need. */
@NullMarked
package io.odradek.testing;

import org.jspecify.annotations.NullMarked;
