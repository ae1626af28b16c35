/**
 * A platform repository: its stacks, and the folder of manifests that {@code generate} writes and {@code check} compares. Start
 * with {@link Project}.
 */
@NullMarked
package dev.statefulstack.internal.cli.project;

import org.jspecify.annotations.NullMarked;
