/** Tests of replica fetchers. */
@NullMarked
package io.odradek.broker.replica.follow;

import org.jspecify.annotations.NullMarked;
