/**
 * The command {@code doctor}: why pods are not ready. Each class that ends in {@code Problems} diagnoses one topic. It changes
 * nothing. Start with {@link Doctor}.
 */
@NullMarked
package dev.statefulstack.internal.ops.doctor;

import org.jspecify.annotations.NullMarked;
