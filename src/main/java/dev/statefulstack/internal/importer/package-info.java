/**
 * The command {@code import}: converts existing manifests to Java. Each system adds its part in its own folder
 * {@code importer}. Start with {@link Adoption}.
 */
@NullMarked
package dev.statefulstack.internal.importer;

import org.jspecify.annotations.NullMarked;
