/** Tests of the group coordinator in virtual time: rule by rule, and in randomized runs. */
@NullMarked
package io.odradek.broker.coordinator.group;

import org.jspecify.annotations.NullMarked;
