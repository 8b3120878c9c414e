/** The S3 backend of the object store. It runs with the AWS SDK in a class loader of its own. */
@NullMarked
package io.odradek.log.s3;

import org.jspecify.annotations.NullMarked;
