/**
 * What the routes below {@code /health} answer, and why: rules over the metadata and the state of the quorum.
 * Nothing here asks anybody; {@code broker.app} brings the facts.
 */
@NullMarked
package io.odradek.broker.health;

import org.jspecify.annotations.NullMarked;
