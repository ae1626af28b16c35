/**
 * Everything that is not API, in folders that are named after their job. Any version may change it.
 * {@code src/doc/contributing/architecture.md} has the layers, and says where to start.
 */
@NullMarked
package dev.statefulstack.internal;

import org.jspecify.annotations.NullMarked;
