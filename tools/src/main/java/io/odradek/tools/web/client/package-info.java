/** Each user's clients of the cluster, open only while that user looks, and what they have sampled. */
@NullMarked
package io.odradek.tools.web.client;

import org.jspecify.annotations.NullMarked;
