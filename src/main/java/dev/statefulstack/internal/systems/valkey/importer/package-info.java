/** What {@code import} reads from manifests that run Valkey and Redis. Start with {@link ValkeyImport}. */
@NullMarked
package dev.statefulstack.internal.systems.valkey.importer;

import org.jspecify.annotations.NullMarked;
