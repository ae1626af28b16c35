/** The syntax tree of a manifest: ordered maps, lists and scalars with their source positions. */
@NullMarked
package dev.statefulstack.tree;

import org.jspecify.annotations.NullMarked;
