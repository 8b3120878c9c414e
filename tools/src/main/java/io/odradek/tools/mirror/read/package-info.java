/**
 * Asks the two clusters and reads their logs. All of it also runs on the client library 3.9 ({@code LegacyClientLauncher}), so it uses
 * nothing newer without asking first.
 */
@NullMarked
package io.odradek.tools.mirror.read;

import org.jspecify.annotations.NullMarked;
