/** Tests of replication: unit tests of its rules, in-process clusters, and a simulation of one partition. */
@NullMarked
package io.odradek.broker.replica;

import org.jspecify.annotations.NullMarked;
