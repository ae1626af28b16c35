/** The etcd stack, with its manifest checks, change plans and diagnostics. */
@NullMarked
package dev.statefulstack.etcd;

import org.jspecify.annotations.NullMarked;
