/**
 * The locks and the operation records of the stacks that a command changes. Start with {@link RecordStore} and {@link Lock}.
 */
@NullMarked
package dev.statefulstack.internal.ops.record;

import org.jspecify.annotations.NullMarked;
