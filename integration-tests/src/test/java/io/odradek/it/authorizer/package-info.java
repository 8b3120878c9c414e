/** Tests of ACL enforcement, including an API-by-API comparison with Apache Kafka. */
@NullMarked
package io.odradek.it.authorizer;

import org.jspecify.annotations.NullMarked;
