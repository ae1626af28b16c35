/** Reads and writes YAML and JSON. */
@NullMarked
package dev.statefulstack.yaml;

import org.jspecify.annotations.NullMarked;
