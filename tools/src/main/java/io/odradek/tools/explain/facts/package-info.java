/** What was learned about a cluster, and what was not: immutable records, without judgement or I/O. */
@NullMarked
package io.odradek.tools.explain.facts;

import org.jspecify.annotations.NullMarked;
