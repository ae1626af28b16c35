/** The {@code emit} methods of scripts, in {@link dev.statefulstack.script.Scripts}. */
@NullMarked
package dev.statefulstack.script;

import org.jspecify.annotations.NullMarked;
