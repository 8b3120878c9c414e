/** What follows from the metadata when topics move between clusters: who owns a topic, and whose a producer id is. */
@NullMarked
package io.odradek.controller.image.owner;

import org.jspecify.annotations.NullMarked;
