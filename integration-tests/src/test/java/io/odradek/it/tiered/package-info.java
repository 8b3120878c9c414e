/** Tests of tiered storage on real nodes and a real S3 server. */
@NullMarked
package io.odradek.it.tiered;

import org.jspecify.annotations.NullMarked;
