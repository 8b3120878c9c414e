/** Tests of the remote log's formats and of its manifest. */
@NullMarked
package io.odradek.log.remote;

import org.jspecify.annotations.NullMarked;
