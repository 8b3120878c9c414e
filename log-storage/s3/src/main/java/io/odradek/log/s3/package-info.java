/**
 * The S3 backend of the object store. It runs with the AWS SDK in a class loader of its own. A node without a bucket
 * never loads it. Read {@link S3Store}, then {@link S3Errors}.
 */
@NullMarked
package io.odradek.log.s3;

import org.jspecify.annotations.NullMarked;
