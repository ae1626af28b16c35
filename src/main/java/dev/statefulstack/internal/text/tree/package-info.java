/**
 * The syntax tree of a manifest: ordered maps, lists and scalars with their source positions. Start with {@link Node}.
 */
@NullMarked
package dev.statefulstack.internal.text.tree;

import org.jspecify.annotations.NullMarked;
