/** What all stacks share: their options, the pipeline from options to manifests, option validation, and environments. */
@NullMarked
package dev.statefulstack.stack;

import org.jspecify.annotations.NullMarked;
