/**
 * The facts and the generation of Elasticsearch that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link Elasticsearch}.
 */
@NullMarked
package dev.statefulstack.internal.systems.elasticsearch;

import org.jspecify.annotations.NullMarked;
