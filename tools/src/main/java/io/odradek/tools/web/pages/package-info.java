/** What the pages show and change: parameters in, a value for JSON out. */
@NullMarked
package io.odradek.tools.web.pages;

import org.jspecify.annotations.NullMarked;
