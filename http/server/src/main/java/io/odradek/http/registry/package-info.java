/**
 * Confluent's REST API for the schema registry ({@link RegistryApi}): paths, parameters, permissions and response
 * bodies. The registry's rules are not here. {@link SubjectRoutes} is typical.
 */
@NullMarked
package io.odradek.http.registry;

import org.jspecify.annotations.NullMarked;
