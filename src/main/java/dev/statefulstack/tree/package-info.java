/** The {@link dev.statefulstack.tree.Position} of a finding in its file. */
@NullMarked
package dev.statefulstack.tree;

import org.jspecify.annotations.NullMarked;
