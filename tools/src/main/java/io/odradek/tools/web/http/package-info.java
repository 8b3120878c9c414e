/** HTTP without Kafka: parameters, pages of lists, files, and which requests are let in. */
@NullMarked
package io.odradek.tools.web.http;

import org.jspecify.annotations.NullMarked;
