package io.odradek.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a CPU-heavy test class whose result does not depend on real time: it has no timeout, and waits for no thread or
 * socket. {@code ./test} runs it on the CPU time that other tests leave, with the optimizing compiler.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface VirtualTime {}
