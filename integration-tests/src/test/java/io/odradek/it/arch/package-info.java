/**
 * Architecture rules over the compiled classes, and a small sample code base ({@code sample}) that violates every rule.
 */
@NullMarked
package io.odradek.it.arch;

import org.jspecify.annotations.NullMarked;
