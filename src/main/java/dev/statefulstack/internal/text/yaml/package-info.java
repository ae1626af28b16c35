/** Reads and writes YAML and JSON. Start with {@link YamlReader} or {@link YamlWriter}. */
@NullMarked
package dev.statefulstack.internal.text.yaml;

import org.jspecify.annotations.NullMarked;
